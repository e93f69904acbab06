/** The user's lines behind a failure in the playground, in the words of a failure report. */

import { useSignal } from '@preact/signals';
import { useLayoutEffect, useRef } from 'preact/hooks';
import { visible } from '../../base/text/visible.ts';
import { linesOf } from '../../run/report/block-lines.ts';
import type { ReportBlock } from '../../run/report/blocks.ts';
import { type CodeReport, codeParts } from '../../run/report/failure-text.ts';
import { runOf } from '../../run/schedule.ts';
import type { Recorded } from '../../trace/lines.ts';
import type { PlaygroundState } from './playground-state.ts';

/** Gives a failed run to the diagnosis, which is too large to be a part of the page. */
export type FailureLocator = (run: Recorded) => Promise<CodeReport>;

interface FaultyCodeProps {
  readonly playground: PlaygroundState;
  readonly locate: FailureLocator;
}

const WAITING: CodeReport = { code: ['Looking for the lines of your code…'] };

export function FaultyCode({ playground, locate }: FaultyCodeProps) {
  const report = useSignal(WAITING);
  /** Each request starts a worker, so it waits for the one before it. */
  const lastRequest = useRef(Promise.resolve());
  // During a replay, the failure still belongs to another run or to older code.
  const ended = playground.isReplaying.value ? null : playground.failure.value;
  useLayoutEffect(() => {
    report.value = WAITING;
    if (ended === null) return;
    const run = { run: runOf(playground.schedule.peek()), events: playground.events.peek(), ended };
    let isWanted = true;
    lastRequest.current = lastRequest.current.then(async () => {
      if (!isWanted) return;
      const found = await locate(run).catch(describeError);
      if (isWanted) report.value = found;
    });
    return () => {
      isWanted = false;
    };
  }, [ended]);
  const { crash, whereToLook, background } = codeParts(report.value);
  const faulty = report.value.focus?.n;
  const isEarlier = faulty !== undefined && faulty < playground.events.value.length;
  return (
    <div class="faulty-code" aria-live="polite" aria-busy={report.value === WAITING}>
      {[...crash, ...whereToLook, ...background].map((block) => (
        <CodeBlock block={block} />
      ))}
      {isEarlier && (
        <button type="button" onClick={() => playground.runView.showEvent(faulty)}>
          Show event #{faulty}
        </button>
      )}
    </div>
  );
}

function describeError(error: unknown): CodeReport {
  const reason = error instanceof Error ? error.message : `${error}`;
  return { code: [`The page cannot look for the lines of your code: ${reason}`] };
}

function CodeBlock({ block }: { readonly block: ReportBlock }) {
  const rows = linesOf(block).map(({ text }) => visible(text));
  return block.kind === 'quote' ? <pre>{rows.join('\n')}</pre> : <p>{rows}</p>;
}
