/** Turns a run of TLC into evidence for the verdict. */
import type { ListedProperty } from '../verdict/outline.ts';
import type { CheckDoubt, CheckEvidence, CheckRequest } from '../verdict/verdict.ts';
import { warningsOf } from './messages.ts';
import type { TlcRun } from './run.ts';

/** A run of TLC, and what the kit has found out beside it. */
export interface ObservedRun {
  readonly run: TlcRun;
  readonly missedGoals: readonly string[];
  /** True if a search has checked the initial states. TLC's random walks skip that part of a property. */
  readonly hasCheckedInitials: boolean;
  readonly doubts?: readonly CheckDoubt[];
}

/** Returns the evidence of TLC. TLC does not list the properties that it has checked, so they follow from its mode. */
export function tlcEvidence(
  { model, extent }: CheckRequest,
  { run: { ending, counts, output }, missedGoals, hasCheckedInitials, doubts = [] }: ObservedRun,
): CheckEvidence {
  const skipped: ListedProperty['about'] = [
    ...(hasCheckedInitials ? [] : (['initial'] as const)),
    ...(extent.kind === 'distributed' ? (['liveness', 'end'] as const) : []),
  ];
  const isWalk = extent.kind === 'walks';
  return {
    ending:
      ending.kind === 'violated'
        ? ending
        : { kind: ending.kind === 'holds' ? 'finished' : 'error' },
    states: (isWalk ? counts?.generated : counts?.distinct) ?? 0,
    queued: isWalk ? 0 : (counts?.queued ?? 0),
    // TLC does not count its walks. It takes them all, unless the model ends the run.
    walks: isWalk && !model.canExit ? extent.behaviours : 0,
    checked: model.properties
      .filter(({ about }) => about.every((subject) => !skipped.includes(subject)))
      .map(({ name }) => name),
    missedGoals,
    warnings: warningsOf(output).doubtful,
    doubts,
  };
}
