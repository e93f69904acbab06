/** Measures the shortest runs that reports show, on all mutants that break a property. */

import { failedRun } from '../../mutants/failed-run.ts';
import { labOf, labsOf } from '../../mutants/labs.ts';
import type { Mutant } from '../../mutants/mutant.ts';
import { mutants } from '../../mutants/mutants.ts';
import { codeOf } from '../../mutants/mutation-test.ts';
import { variants } from '../../mutants/variants.ts';
import type { Lab } from '../../run/lab.ts';
import { playSchedule } from '../../run/search/player.ts';
import { shortestRun } from '../../run/search/shortest-run.ts';
import type { FailedSchedule } from '../../run/search/shrink.ts';
import { load } from '../../sandbox/load/load.ts';
import { longestLine, type Measured, SPREAD_HEADING, spreadLine, timed } from './spread.ts';

interface ShortRunOf {
  readonly mutant: Mutant;
  readonly properties: Lab['properties'];
  readonly shortest: FailedSchedule;
}

export async function* measureShrinking(): AsyncGenerator<string> {
  const events: Measured[] = [];
  const steps: Measured[] = [];
  const seconds: Measured[] = [];
  const found: ShortRunOf[] = [];
  for (const mutant of mutants) {
    const failed = await failedRun(mutant);
    if (failed === null) continue;
    const { result, recording, properties } = failed;
    const name = mutant.id;
    const [shortest, time] = timed(() => shortestRun(result, failed));
    events.push({ name, value: recording.events.length });
    if (shortest === null) {
      yield `No schedule reproduces ${name}.`;
      continue;
    }
    steps.push({ name, value: shortest.schedule.steps.length });
    seconds.push({ name, value: time });
    found.push({ mutant, properties, shortest });
  }
  yield `${steps.length} of ${events.length} mutants that break a property break it in a short run as well.`;
  yield SPREAD_HEADING;
  yield spreadLine('events of the first failed run', events);
  yield spreadLine('steps of the short run', steps);
  yield spreadLine('seconds of processor time to find it', seconds, 2);
  yield `The longest short runs: ${longestLine(steps)}`;
  yield `The slowest searches: ${longestLine(seconds, 2)}`;
  yield* judgeCorrectRafts(found);
}

/** Correct Rafts must pass all short runs. */
async function* judgeCorrectRafts(all: readonly ShortRunOf[]): AsyncGenerator<string> {
  let [played, failures] = [0, 0];
  for (const variant of variants) {
    const subject = load(await codeOf(variant));
    for (const { mutant, properties, shortest } of all) {
      if (!labsOf(variant).includes(labOf(mutant))) continue;
      const { ended } = playSchedule(shortest.schedule, { subject, properties });
      played += 1;
      if (ended === null) continue;
      failures += 1;
      yield `${variant.id} fails the short run of ${mutant.id}: ${ended.message}`;
    }
  }
  yield `${failures} of ${played} short runs fail on correct Rafts.`;
}
