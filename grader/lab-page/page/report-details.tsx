/** The report of the terminal, without its headline and its commands. The button "Hint" has the story. */

import { useSignal } from '@preact/signals';
import { useLayoutEffect, useRef } from 'preact/hooks';
import { type FailureDetails, inFull, reportParts } from '../../run/report/failure-text.ts';
import { isPreformatted, splitAtFaulty } from '../../run/report/key-steps.ts';
import { isListedRow } from '../../run/report/listing.ts';
import { isQuotedRow } from '../../run/report/quoted-lines.ts';
import { unwrapped } from '../../run/report/story.ts';
import { LinkedText } from './linked-text.tsx';
import type { BenchProps } from './workbench.ts';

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

/** The steps before the faulty one are folded, so that a laptop shows it without scrolling. */
function KeySteps({ bench, lines }: LinesProps) {
  const faulty = useRef<HTMLDivElement>(null);
  useLayoutEffect(() => makeRoomFor(faulty.current), [lines.join()]);
  const [[_heading, ...earlier], own, later] = splitAtFaulty(lines);
  if (own.length === 0) return <Lines bench={bench} lines={lines} />;
  return (
    <>
      {earlier.length > 0 && (
        <details>
          <summary>The steps that lead to it</summary>
          <Lines bench={bench} lines={earlier} />
        </details>
      )}
      <div class="faulty" ref={faulty}>
        <Lines bench={bench} lines={own} />
      </div>
      <Lines bench={bench} lines={later} />
    </>
  );
}

/** Makes the result as high as it must be to show a step. The height stays during the next run, so the editor does not jump. */
function makeRoomFor(step: HTMLElement | null): void {
  const [pane, text] = [step?.closest('.result'), step?.closest('.result-text')];
  if (!step || !pane || !text) return;
  const bottom = step.getBoundingClientRect().bottom + text.scrollTop;
  const height = bottom - pane.getBoundingClientRect().top;
  pane.parentElement?.style.setProperty('--report', `calc(${height}px + 1.5rem)`);
}

function Lines({ bench, lines }: LinesProps) {
  return lines.map((line, at) => (
    <p key={at} class={classOfLine(line)}>
      {isQuotedRow(line) || isListedRow(line) ? line : <LinkedText bench={bench} text={line} />}
    </p>
  ));
}

/** A step wraps on a narrow screen. A row of a table does not. */
function classOfLine(line: string): string {
  if (!isPreformatted(line)) return '';
  return /^ {2}\w+ {2}/.test(line) ? 'fixed columns' : 'fixed';
}
