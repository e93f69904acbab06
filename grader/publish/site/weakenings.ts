/**
 * Finds a counterexample for each weakening: the specification with one rule broken on purpose.
 *
 * `labs/counterexamples.json` already has the order of the steps. So the model checker first follows only that order,
 * which is fast. It searches all states only if that order violates nothing.
 */
import { allCounterexamples } from '../../../labs/counterexamples.ts';
import { messageOf } from '../../formal/conformance/messages.ts';
import { lastStepOf, type ModelStep, specStates } from '../../formal/conformance/spec-state.ts';
import { SPEC } from '../../formal/spec-folder.ts';
import { search } from '../../formal/tla/check/search.ts';
import { outcomeLine } from '../../formal/tla/report.ts';
import { loadJob } from '../../formal/tla/tlc/embedded.ts';
import { type Weakening, weakeningJob } from '../../formal/tla/tlc/models.ts';
import type { ScheduleStep } from '../../run/schedule.ts';
import { type RecordedCounterexample, recordCounterexample } from './counterexample.ts';

/** More states than any weakening needs. */
const STATES_MAX = 1_000_000;

export interface FoundCounterexample extends RecordedCounterexample {
  /** False if the schedule is missing or outdated, so that the checker had to search all states. */
  readonly wasKnown: boolean;
}

/**
 * Returns the shortest run in which a weakening violates a property. Returns `null` if the property is about liveness,
 * because no finite run can violate it.
 *
 * @param kept - A folder for the parsed modules.
 */
export async function counterexampleFor(
  weakening: Weakening,
  kept: string,
): Promise<FoundCounterexample | null> {
  const { name, violates, story } = weakening;
  const model = await loadJob(SPEC, await weakeningJob(SPEC, weakening), { kept });
  if (model.unchecked.includes(violates)) return null;
  const steps = allCounterexamples.find((one) => one.name === name)?.schedule.steps ?? [];
  const guided = search(model, {
    allows(values, step) {
      const [state = {}] = specStates([{ values }], model.machine.variables);
      return isSameStep(lastStepOf(state), steps[step - 1]);
    },
  });
  // Only an outcome with a violation has a trace.
  const wasKnown = 'trace' in guided.outcome;
  const { outcome, variables } = wasKnown ? guided : search(model, { stateLimit: STATES_MAX });
  if (outcome.kind === 'error') throw outcome.error;
  if (!('trace' in outcome)) throw new Error(`${name} breaks nothing in ${STATES_MAX} states`);
  const states = specStates(outcome.trace, variables);
  // The outcome is a violation, so it needs no sentence for a success.
  const successLine = '';
  const broken = outcomeLine(outcome, successLine);
  return { ...recordCounterexample({ name, states, broken, story }), wasKnown };
}

/** Compares the kinds of two steps and their servers. If several messages fit, the checker tries each. */
function isSameStep(taken: ModelStep, planned: ScheduleStep | undefined): boolean {
  if (planned === undefined) return false;
  const input =
    taken.kind === 'lost'
      ? ({ type: 'lose', message: messageOf(taken.message) } as const)
      : taken.input;
  if (input.type !== planned.does) return false;
  if ('server' in planned) return taken.kind === 'handled' && taken.server === planned.server;
  const parts = ['type', 'from', 'to'] as const;
  return 'message' in input && parts.every((part) => input.message[part] === planned.message[part]);
}
