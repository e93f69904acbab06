/** Records what goes wrong with a mutant. */

import { allCounterexamples } from '../../../../labs/counterexamples.ts';
import { clearestRun, type FailedRun } from '../../../mutants/failed-run.ts';
import { labOf } from '../../../mutants/labs.ts';
import type { Mutant } from '../../../mutants/mutant.ts';
import { CRASHES, STALLS } from '../../../run/search/past.ts';
import { losses, RandomSearch } from '../../../run/search/search.ts';
import { shortestRun } from '../../../run/search/shortest-run.ts';
import { type FailedSchedule, recordingOf } from '../../../run/search/shrink.ts';
import { endingOf } from '../../../run/verdict.ts';
import type { RunEnding } from '../../../trace/event.ts';
import { headerOf, LineWriter, type Recorded, type TraceLine } from '../../../trace/lines.ts';
import type { Flight } from '../../../viewer/recorder/flight.ts';
import { quickLoss } from './quick-loss.ts';

/** A run in which a mutant fails. */
export interface MutantRun {
  /** A trace file without its hash. */
  readonly trace: string;
  /** The number of steps of a shortened run; `null` if only the whole run shows the failure. */
  readonly steps: number | null;
  readonly ended: RunEnding;
}

/** The step limit of the search for a loss: far more than any known loss needs. */
const STEPS_MAX = 1_000_000;

export interface MutantRuns {
  /** The shortest run. It ends as soon as a rule is broken, often long before any data is lost. */
  readonly run: MutantRun;
  /** A run in which data is lost; `null` unless the mutant is known to lose data. */
  readonly loss: MutantRun | null;
}

/** @throws Error if the labs do not find the mutant, or the search does not find its loss. */
export async function runsOf(mutant: Mutant): Promise<MutantRuns> {
  const failed = await clearestRun(mutant);
  if (failed === null) throw new Error(`no scenario kills ${mutant.id}`);
  return { run: shortened(failed), loss: mutant.losesData ? lossOf(mutant, failed) : null };
}

function shortened(failed: FailedRun): MutantRun {
  const shortest = shortestRun(failed.result, failed);
  if (shortest !== null) return shownRun(shortest);
  const { verdict, rule, text, since } = failed.result;
  const ended = { verdict, rule, text, since };
  return { trace: unhashedTrace({ ...failed.recording, ended }), steps: null, ended };
}

/** The quick search finds most losses. The general one takes longer, but also tries long runs and bursts. */
function lossOf(mutant: Mutant, { subject, properties }: FailedRun): MutantRun {
  // Without replication, there is no data to lose.
  const features = ['replication', ...(labOf(mutant).features ?? [])] as const;
  // The counterexamples up to the mutant's lab. The search always has replication, so those of 2B also fit lab 2A.
  const openings = allCounterexamples
    .filter(({ lab }) => lab <= mutant.lab || lab === '2B')
    .map(({ schedule }) => schedule);
  const quick = quickLoss({ subject, properties, features, openings });
  if (quick !== null) return shownRun(quick);
  const search = new RandomSearch({
    subject,
    properties: losses,
    features,
    // Only a loss counts. So the search makes no liveness checks, and goes on past crashes and stalls.
    harmOnly: true,
    hasProbes: false,
    past: [CRASHES, STALLS],
    seed: 1,
  });
  while (search.steps < STEPS_MAX) {
    const found = search.advance();
    if (found !== null) return shownRun(found);
  }
  throw new Error(`${mutant.id} loses no data in ${search.progress}. Remove its losesData.`);
}

function shownRun(failed: FailedSchedule): MutantRun {
  const steps = failed.schedule.steps.length;
  return { trace: unhashedTrace(recordingOf(failed)), steps, ended: endingOf(failed.ended) };
}

/** No page reads the hash, and it costs more than playing the run. */
function unhashedTrace({ run, events, ended }: Recorded): string {
  const writer = new LineWriter();
  const lines: readonly TraceLine[] = [
    headerOf(run),
    ...events.map((event) => writer.lineOf(event)),
    { kind: 'end', events: events.length, hash: '', ...ended },
  ];
  return lines.map((line) => JSON.stringify(line)).join('\n');
}

/** Returns the data for the page of the flight recorder that shows a run. */
export function flightOfMutant({ id, story }: Mutant, { trace, steps }: MutantRun): Flight {
  const traces =
    steps === null ? { shortest: null, whole: trace } : { shortest: trace, whole: null };
  return { title: id, story, specification: [], replay: null, traces };
}
