/** A run of a Raft or of a service, as `raft-lab debug` plays it. */
import type { RepeatableCall } from '../../diagnosis/repeat-step.ts';
import type { Divergence } from '../../run/replay.ts';
import type { RunEnding } from '../../trace/event.ts';

/** Its steps have the same numbers as in the report. */
export interface DebuggedRun<Handlers> {
  /** `2A.11 one-vote, seed 1, the shortest run` */
  readonly title: string;
  readonly ended: RunEnding | null | undefined;
  readonly calls: readonly RepeatableCall<Handlers>[];
  /** The step that the report names, or else the last one; `undefined` if the run passes. */
  readonly failing: number | undefined;
  /** The first step that the code does differently now. A trace can be older than the code. */
  readonly divergence: (Pick<Divergence, 'seen'> & { readonly n: number }) | null;
  /** The handler of a step, and the step in words. */
  describe(n: number): { readonly handler: string; readonly lines: readonly string[] };
}
