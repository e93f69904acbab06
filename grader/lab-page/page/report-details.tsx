/**
 * The body of the report on a failed run, with the same text as in a terminal. It leaves out the headline, which
 * `report.tsx` draws, and the commands. The short report also leaves out the scenario's description, which "Hint"
 * shows.
 */

import { useSignal } from '@preact/signals';
import { useLayoutEffect, useRef } from 'preact/hooks';
import { type FailureDetails, inFull, reportParts } from '../../run/report/failure-text.ts';
import { isPreformatted, splitAtFaulty } from '../../run/report/key-steps.ts';
import { isListedRow } from '../../run/report/listing.ts';
import { isQuotedRow } from '../../run/report/quoted-lines.ts';
import { unwrapped } from '../../run/report/story.ts';
import { LinkedText } from './linked-text.tsx';
import type { BenchProps } from './workbench.ts';

/** Matches the start of a table's row: two spaces, a word, and the gap before the next column. */
const TABLE_ROW = /^ {2}\w+ {2}/;

interface LinesProps extends BenchProps {
  readonly lines: readonly string[];
}

export function ReportDetails({
  bench,
  failure,
}: BenchProps & { readonly failure: FailureDetails }) {
  const isFull = useSignal(false);
  const shown = isFull.value ? inFull(failure) : { ...failure, about: '' };
  const { lead, steps, closing } = reportParts({ ...shown, replay: null });
  const Steps = isFull.value ? Lines : KeySteps;
  const toggle = (): void => {
    isFull.value = !isFull.value;
  };
  return (
    <div class="details">
      <Lines bench={bench} lines={lead.slice(1)} />
      <Steps bench={bench} lines={unwrapped(steps).filter((line) => line !== '')} />
      <Lines bench={bench} lines={closing} />
      {(failure.keySteps ?? []).length > 0 && (
        <button type="button" onClick={toggle}>
          {isFull.value ? 'Show the short report' : 'Show the full report'}
        </button>
      )}
    </div>
  );
}

/**
 * Draws the steps that matter for the failure. The faulty step is the one in which the student's code went wrong. The
 * steps before it are folded, so that a laptop shows it without scrolling.
 */
function KeySteps({ bench, lines }: LinesProps) {
  const faulty = useRef<HTMLDivElement>(null);
  // `lines` is a new array each time, so the effect depends on its text.
  useLayoutEffect(() => makeRoomFor(faulty.current), [lines.join()]);
  const [[_heading, ...earlier], faultyLines, later] = splitAtFaulty(lines);
  if (faultyLines.length === 0) return <Lines bench={bench} lines={lines} />;
  return (
    <>
      {earlier.length > 0 && (
        <details>
          <summary>The steps that lead to it</summary>
          <Lines bench={bench} lines={earlier} />
        </details>
      )}
      <div class="faulty" ref={faulty}>
        <Lines bench={bench} lines={faultyLines} />
      </div>
      <Lines bench={bench} lines={later} />
    </>
  );
}

/**
 * Makes the result pane tall enough to show a step, through the CSS variable `--report`. The variable keeps its value
 * during the next run, so that the editor does not jump.
 */
function makeRoomFor(step: HTMLElement | null): void {
  const [pane, text] = [step?.closest('.result'), step?.closest('.result-text')];
  if (!step || !pane || !text) return;
  const bottom = step.getBoundingClientRect().bottom + text.scrollTop;
  const height = bottom - pane.getBoundingClientRect().top;
  pane.parentElement?.style.setProperty('--report', `calc(${height}px + 1.5rem)`);
}

/** Draws a paragraph for each line. Lines that quote the student's code get no links. */
function Lines({ bench, lines }: LinesProps) {
  return lines.map((line, at) => (
    <p key={at} class={classOfLine(line)}>
      {isQuotedRow(line) || isListedRow(line) ? line : <LinkedText bench={bench} text={line} />}
    </p>
  ));
}

/** The CSS classes of a line. `fixed` keeps its spaces. `columns` marks a table's row, which must not wrap. */
function classOfLine(line: string): string {
  if (!isPreformatted(line)) return '';
  return TABLE_ROW.test(line) ? 'fixed columns' : 'fixed';
}
