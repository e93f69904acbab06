/** Measures `raft-lab search`: the wrong Rafts that it finds in a few seconds, its false alarms, and its speed. */

import { labs } from '../../../labs/index.ts';
import { failedRun } from '../../mutants/failed-run.ts';
import { labsOf } from '../../mutants/labs.ts';
import type { TestedRaft } from '../../mutants/mutant.ts';
import { mutants } from '../../mutants/mutants.ts';
import { codeOf } from '../../mutants/mutation-test.ts';
import { testedRaft } from '../../mutants/tested-rafts.ts';
import { variants } from '../../mutants/variants.ts';
import { firstLabWith, type Lab } from '../../run/lab.ts';
import { ExhaustiveSearch, type SmallWorld } from '../../run/search/exhaustive.ts';
import { CRASHES, STALLS } from '../../run/search/past.ts';
import { type BugSearchOptions, harm, RandomSearch } from '../../run/search/search.ts';
import type { FailedSchedule } from '../../run/search/shrink.ts';
import { load } from '../../sandbox/load/load.ts';
import { longestLine, type Measured, SPREAD_HEADING, spreadLine, timed } from './spread.ts';

/** The processor time for each wrong Raft, in seconds. */
const LIMIT = 5;
/** The number of random walks between checks of the time limit. */
const WALKS = 5;
/** The mutant with the bug that Figure 8 of the paper shows. */
const FIGURE_8 = 'commits-older-terms-by-counting';
/** The first lab in which servers crash. */
const WITH_CRASHES = firstLabWith(labs, ['crashes']);
/** The number of searches for the bug of Figure 8. */
const SEEDS = 8;
/** The bounds of the exhaustive search. */
const WORLD: SmallWorld = { servers: 3, terms: 2, commands: 0, restarts: 0 };

/** @param seconds - The processor time for all correct Rafts together. */
export async function* measureSearch(seconds: number): AsyncGenerator<string> {
  yield* proveReference();
  yield* findFigure8();
  yield* searchCorrectRafts(seconds);
  for (const lab of labs) yield* findMutants(lab);
}

async function optionsFor(
  raft: TestedRaft,
  { properties, features = [] }: Lab,
): Promise<BugSearchOptions> {
  return { subject: load(await codeOf(raft)), properties, features, harmOnly: false };
}

/** Searches for up to `limit` seconds of processor time. */
function searchFor(
  limit: number,
  search: RandomSearch,
): { readonly failed: FailedSchedule | null; readonly time: number } {
  let failed: FailedSchedule | null = null;
  let time = 0;
  while (failed === null && time < limit) {
    const [found, spent] = timed(() => {
      for (let walk = 0; walk < WALKS; walk++) {
        const failure = search.advance();
        if (failure !== null) return failure;
      }
      return null;
    });
    failed = found;
    time += spent;
  }
  return { failed, time };
}

/** Searches for the bug in each of a lab's mutants that break a property. Yields the times, and the missed mutants. */
async function* findMutants(lab: Lab): AsyncGenerator<string> {
  const times: Measured[] = [];
  const missed: string[] = [];
  for (const mutant of mutants.filter((each) => each.lab === lab.id)) {
    if ((await failedRun(mutant)) === null) continue;
    const search = new RandomSearch({ ...(await optionsFor(mutant, lab)), seed: 1 });
    const { failed, time } = searchFor(LIMIT, search);
    if (failed === null) missed.push(mutant.id);
    else times.push({ name: mutant.id, value: time });
  }
  const count = times.length + missed.length;
  yield `Lab ${lab.id}: ${times.length} of ${count} mutants that break a property are found within ${LIMIT} s of processor time.`;
  yield SPREAD_HEADING;
  yield spreadLine('seconds of processor time, with the search for the shortest run', times, 2);
  yield `The slowest: ${longestLine(times, 2)}`;
  if (missed.length > 0) yield `Not found: ${missed.join(', ')}`;
}

/** Searches all correct Rafts, where each failure is a false alarm. Yields those, and the speed of the search. */
async function* searchCorrectRafts(seconds: number): AsyncGenerator<string> {
  let [alarms, steps, spent] = [0, 0, 0];
  for (const variant of variants) {
    const lab = labsOf(variant).at(-1) ?? WITH_CRASHES;
    const search = new RandomSearch({ ...(await optionsFor(variant, lab)), seed: 1 });
    const { failed, time } = searchFor(seconds / variants.length, search);
    steps += search.steps;
    spent += time;
    if (failed === null) continue;
    alarms += 1;
    yield `False alarm on ${variant.id}: ${failed.ended.message}`;
  }
  const all = `${steps.toLocaleString('en-US')} steps of ${variants.length} correct Rafts`;
  yield `${alarms} false alarms in ${all}, ${Math.round(steps / spent).toLocaleString('en-US')} steps per second of processor time.`;
}

/** Measures how long random walks need to reach the data loss of Figure 8. Other failures do not end the search. */
async function* findFigure8(): AsyncGenerator<string> {
  const options = { ...(await optionsFor(testedRaft(FIGURE_8), WITH_CRASHES)), properties: harm };
  const times: Measured[] = [];
  for (let seed = 1; seed <= SEEDS; seed++) {
    const search = new RandomSearch({
      ...options,
      harmOnly: true,
      hasProbes: false, // No liveness checks.
      past: [CRASHES, STALLS],
      seed,
    });
    const { failed, time } = searchFor(LIMIT * SEEDS, search);
    if (failed !== null) times.push({ name: `seed ${seed}`, value: time });
  }
  yield `Figure 8 is found from an empty start with ${times.length} of ${SEEDS} seeds.`;
  yield SPREAD_HEADING;
  yield spreadLine('seconds of processor time', times, 2);
}

/** Measures an exhaustive search, which tries all schedules of the reference within {@link WORLD}. */
async function* proveReference(): AsyncGenerator<string> {
  const search = new ExhaustiveSearch(
    WORLD,
    await optionsFor(testedRaft('reference'), WITH_CRASHES),
  );
  const [, time] = timed(() => {
    while (!search.isDone) search.advance();
  });
  const states = search.states.toLocaleString('en-US');
  yield `All schedules of ${WORLD.servers} servers and ${WORLD.terms} terms: ${states} states in ${time.toFixed(1)} s of processor time.`;
}
