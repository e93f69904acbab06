/** The simplest service, for labs 2D and 2E. */
import type { ServicePlan, StateMachine } from '../../../grader/index.ts';
import type { Json } from '../../../skeleton/contract/index.ts';

/** Its state is the list of all commands, so that missing, repeated and reordered commands stay visible. */
export const journal: StateMachine = {
  initial: [],
  apply(state, command) {
    const commands: readonly Json[] = Array.isArray(state) ? state : [];
    return { state: [...commands, command], result: commands.length + 1 };
  },
};

/** Takes a snapshot every ten entries, as in MIT 6.5840. */
export const EVERY_TENTH: ServicePlan = { machine: journal, snapshotEvery: 10 };

/** Takes a snapshot after each entry, so that all logs stay empty. */
export const EVERY_SINGLE: ServicePlan = { machine: journal, snapshotEvery: 1 };
