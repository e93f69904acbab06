/**
 * The body of the report on a failed run, with the same text as in a terminal. It leaves out the headline, which
 * `report.tsx` draws, and the commands. The short report also leaves out the scenario's description, which "Hint"
 * shows.
 */

import { useSignal } from '@preact/signals';
import { useLayoutEffect, useRef } from 'preact/hooks';
import { linesOf, type ReportLine } from '../../run/report/block-lines.ts';
import { isFaultyStep, type ReportBlock } from '../../run/report/blocks.ts';
import { type FailureDetails, inFull, reportParts } from '../../run/report/failure-text.ts';
import { LinkedText } from './linked-text.tsx';
import type { BenchProps } from './workbench.ts';

/** The CSS classes of a line. `fixed` keeps its spaces. `columns` marks a table's row, which must not wrap. */
const CLASSES: Readonly<Record<ReportLine['style'], string>> = {
  prose: '',
  fixed: 'fixed',
  table: 'fixed columns',
  command: 'fixed',
  code: 'fixed',
  skipped: 'fixed',
};

interface BlocksProps extends BenchProps {
  readonly blocks: readonly ReportBlock[];
}

export function ReportDetails({
  bench,
  failure,
}: BenchProps & { readonly failure: FailureDetails }) {
  const isFull = useSignal(false);
  const shown = isFull.value ? inFull(failure) : { ...failure, about: '' };
  const { lead, steps, cluster = [], closing } = reportParts({ ...shown, replay: null });
  const toggle = (): void => {
    isFull.value = !isFull.value;
  };
  return (
    <div class="details">
      <Blocks bench={bench} blocks={lead.slice(1)} />
      {isFull.value ? (
        <Blocks bench={bench} blocks={steps} />
      ) : (
        <KeySteps bench={bench} blocks={steps} cluster={cluster} />
      )}
      <Blocks bench={bench} blocks={closing} />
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
 * steps before it are folded, so that a laptop shows it without scrolling. Without such a step, the cluster of a stall
 * comes first, and gets that room.
 */
function KeySteps({
  bench,
  blocks,
  cluster,
}: BlocksProps & { readonly cluster: readonly ReportBlock[] }) {
  const essential = useRef<HTMLDivElement>(null);
  // `blocks` is a new array each time, so the effect depends on its text.
  useLayoutEffect(() => makeRoomFor(essential.current), [JSON.stringify(blocks)]);
  const at = blocks.findIndex(isFaultyStep);
  if (at < 0 && cluster.length === 0) return <Blocks bench={bench} blocks={blocks} />;
  if (at < 0)
    return (
      <>
        <div ref={essential}>
          <Blocks bench={bench} blocks={cluster} />
        </div>
        <Blocks bench={bench} blocks={blocks.slice(cluster.length)} />
      </>
    );
  const [_heading, ...earlier] = blocks.slice(0, at);
  return (
    <>
      {earlier.length > 0 && (
        <details>
          <summary>The steps that lead to it</summary>
          <Blocks bench={bench} blocks={earlier} />
        </details>
      )}
      <div class="faulty" ref={essential}>
        <Blocks bench={bench} blocks={blocks.slice(at, at + 1)} />
      </div>
      <Blocks bench={bench} blocks={blocks.slice(at + 1)} />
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
function Blocks({ bench, blocks }: BlocksProps) {
  return blocks.flatMap(linesOf).map(({ text, style }, at) => (
    <p key={at} class={CLASSES[style]}>
      {style === 'code' || style === 'skipped' ? text : <LinkedText bench={bench} text={text} />}
    </p>
  ));
}
