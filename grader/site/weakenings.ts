/**
 * Finds the counterexamples of the weakenings. That takes a minute, so they are cached until the specification or the
 * checker changes.
 */
import { specStates } from '../conformance/spec-state.ts';
import { sourceHash } from '../grade/source-hash.ts';
import { search } from '../tla/check/search.ts';
import { outcomeLine } from '../tla/report.ts';
import { loadJob } from '../tla/tlc/embedded.ts';
import { type Job, type Weakening, weakeningJob } from '../tla/tlc/models.ts';
import { type RecordedCounterexample, recordCounterexample, SPEC } from './counterexample.ts';
import { kept } from './kept.ts';

/** More states than any weakening needs. */
const STATES_MAX = 1_000_000;

/** The specification, the checker, and the code that describes a counterexample. */
const DEPENDENCIES = [
  ...['spec', 'grader/tla', 'grader/conformance', 'grader/trace', 'grader/report'],
  'grader/site/counterexample.ts',
];

/**
 * Returns the shortest run in which a weakening violates a property. Returns `null` if the property is about liveness,
 * because no finite run can violate it.
 */
export async function counterexampleFor(
  weakening: Weakening,
): Promise<RecordedCounterexample | null> {
  const job = await weakeningJob(SPEC, weakening);
  const hash = await sourceHash(DEPENDENCIES);
  return kept(weakening.name, hash, () => searchFor(weakening, job));
}

async function searchFor(
  { name, violates, story }: Weakening,
  job: Job,
): Promise<RecordedCounterexample | null> {
  const model = await loadJob(SPEC, job);
  if (model.unchecked.includes(violates)) return null;
  const { outcome, variables } = search(model, { stateLimit: STATES_MAX });
  if (!('trace' in outcome)) throw new Error(`${name} breaks nothing in ${STATES_MAX} states`);
  const states = specStates(outcome.trace, variables);
  return recordCounterexample({ name, states, broken: outcomeLine(outcome, ''), story });
}
