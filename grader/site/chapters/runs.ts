/** Records what goes wrong with a mutant. */
import { losses, RandomSearch } from '../../explore/search.ts';
import { shortestRun } from '../../explore/shortest-run.ts';
import { type FailedSchedule, recordingOf } from '../../explore/shrink.ts';
import { clearestRun } from '../../mutants/failed-run.ts';
import { labOf } from '../../mutants/labs.ts';
import type { Mutant } from '../../mutants/mutant.ts';
import { codeOf } from '../../mutants/mutation-test.ts';
import { endingOf } from '../../run/verdict.ts';
import { load } from '../../sandbox/load.ts';
import type { RunEnding } from '../../trace/event.ts';
import { traceText } from '../../trace/file.ts';
import type { Flight } from '../../viewer/recorder/flight.ts';

/** A run in which a mutant fails. */
export interface MutantRun {
  /** A trace file. */
  readonly trace: string;
  /** The number of steps of a shortened run; `null` if only the whole run shows the failure. */
  readonly steps: number | null;
  readonly ended: RunEnding;
}

/** The step limit when searching for data loss. Nine in ten losses are found in the first third. */
const STEPS_MAX = 100_000;

/** @throws Error if the labs do not find the mutant. */
export async function runOf(mutant: Mutant): Promise<MutantRun> {
  const failed = await clearestRun(mutant);
  if (failed === null) throw new Error(`no scenario of docs/mutants.md kills ${mutant.id}`);
  const { result, recording } = failed;
  const shortest = shortestRun(result, failed);
  if (shortest === null) {
    const { verdict, rule, text, since } = result;
    const ended = { verdict, rule, text, since };
    return { trace: traceText({ ...recording, ended }), steps: null, ended };
  }
  return shownRun(shortest);
}

/**
 * Searches for a run in which the mutant loses data. The shortest run of a mutant ends as soon as a rule is broken, often
 * long before any data is lost.
 *
 * @param run - The shortest run of the mutant.
 * @returns `null` if that run breaks no rule, or if the search finds no loss.
 */
export async function lossOf(
  mutant: Mutant,
  { steps, ended }: MutantRun,
): Promise<MutantRun | null> {
  if (steps === null || ended.rule === null) return null;
  const search = new RandomSearch({
    subject: load(await codeOf(mutant)),
    properties: losses,
    // Without replication, there is no data to lose.
    features: ['replication', ...(labOf(mutant).features ?? [])],
    harmOnly: true,
    seed: 1,
  });
  while (search.steps < STEPS_MAX) {
    const found = search.advance();
    if (found !== null) return shownRun(found);
  }
  return null;
}

function shownRun(failed: FailedSchedule): MutantRun {
  const steps = failed.schedule.steps.length;
  return { trace: traceText(recordingOf(failed)), steps, ended: endingOf(failed.ended) };
}

export function flightOfMutant({ id, story }: Mutant, { trace, steps }: MutantRun): Flight {
  const traces =
    steps === null ? { shortest: null, whole: trace } : { shortest: trace, whole: null };
  return { title: id, story, specification: [], replay: null, traces };
}
