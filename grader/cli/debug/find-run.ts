/**
 * Finds the run of a Raft that `raft-lab debug` repeats. `findRun` gets its events from a scenario or a file, and
 * `debuggedRaft` prepares them for the debugger.
 */
import { existsSync } from 'node:fs';
import { join } from 'node:path';
import { allLabs } from '../../../labs/optional.ts';
import type { Raft } from '../../../skeleton/contract/index.ts';
import { raftCalls } from '../../diagnosis/code-lines.ts';
import { isHandlerEvent } from '../../diagnosis/repeat-step.ts';
import { suspectOf } from '../../diagnosis/suspect.ts';
import { judged, searchRules } from '../../formal/conformance/judged-scenario.ts';
import { firstLabWith, type Lab, raftLabs } from '../../run/lab.ts';
import { play } from '../../run/play.ts';
import { firstDivergence } from '../../run/replay.ts';
import { describeUntimed } from '../../run/report/story.ts';
import type { Scenario } from '../../run/scenario.ts';
import { runOf, type Schedule } from '../../run/schedule.ts';
import { readSchedule, ScheduleError } from '../../run/search/file.ts';
import { labsOfSchedule, newestLab } from '../../run/search/newest-lab.ts';
import { playSchedule } from '../../run/search/player.ts';
import { shortestRun } from '../../run/search/shortest-run.ts';
import { recordingOf } from '../../run/search/shrink.ts';
import { endingOf } from '../../run/verdict.ts';
import { isExtended } from '../../trace/administrator.ts';
import type { TraceEvent } from '../../trace/event.ts';
import { readTrace, TraceError } from '../../trace/file.ts';
import { handlerOf } from '../../trace/handler.ts';
import type { Recorded } from '../../trace/lines.ts';
import { quietly } from '../../worker/console.ts';
import { type LoadedSubmission, playScenario } from '../../worker/local/in-process.ts';
import { refuseOn, UsageError } from '../command-line.ts';
import { readRunText, startsWithHeader } from '../common/trace-file.ts';
import type { DebuggedRun } from './debugged-run.ts';
import type { DebuggedSubmission } from './load-code.ts';

const labs = raftLabs(allLabs);

export interface FoundRun extends Recorded {
  readonly title: string;
}

/** Prepares a run for the debugger: finds the failing step, and the first step that today's code does differently. */
export function debuggedRaft(
  found: FoundRun,
  code: DebuggedSubmission,
): DebuggedRun<{ readonly raft: Raft }> {
  const { title, events, ended } = found;
  const steps = events.filter(isHandlerEvent);
  const replayed: TraceEvent[] = [];
  const listener = { event: (event: TraceEvent) => replayed.push(event) };
  const divergence = quietly(() => firstDivergence(found, code.subject, listener));
  // Prefer the replayed events: unlike a trace file, they say which field of an invalid result is wrong.
  const run = divergence ? found : { ...found, events: replayed };
  const hasFailed = ended && ended.verdict !== 'passed';
  const suspect = suspectOf(run, { specification: code.specification, labs });
  return {
    title,
    ended,
    calls: raftCalls(found),
    failing: hasFailed ? (suspect?.event ?? steps.at(-1))?.n : undefined,
    divergence: divergence && { n: divergence.event.n, seen: divergence.seen },
    describe(n) {
      const event = steps.find((step) => step.n === n);
      if (event === undefined) throw new Error(`there is no step ${n}`);
      return { handler: handlerOf(event.input), lines: describeUntimed(event) };
    },
  };
}

/**
 * Runs a scenario or a saved schedule, or reads a trace, and returns the recorded run.
 *
 * @param name - The id or the name of a scenario, or the path of a schedule or a trace.
 */
export async function findRun(
  name: string,
  submission: LoadedSubmission,
  seed?: number,
): Promise<FoundRun> {
  const named = labs.flatMap((lab) =>
    lab.scenarios
      .filter((one) => one.id === name.toUpperCase() || one.name === name)
      .map((scenario) => ({ lab, scenario })),
  );
  const [first, ...others] = named;
  if (others.length > 0) {
    const ids = named.map(({ scenario }) => scenario.id).join(', ');
    throw new UsageError(`Several labs have a scenario ${name}. Name one of them: ${ids}.`);
  }
  if (first !== undefined) {
    return quietly(() => runOfScenario(first.lab, first.scenario, submission, seed));
  }
  // A report names a saved schedule relative to the Raft's folder.
  const file = [name, join(submission.folder, name)].find((path) => existsSync(path));
  if (file === undefined) {
    const known = labs.map(({ id, scenarios }) => `${id}.1 to ${id}.${scenarios.length}`);
    throw new UsageError(`There is no scenario or file ${name}. Scenarios: ${known.join(', ')}.`);
  }
  if (seed !== undefined) throw new UsageError(`${file} holds one run. Leave out --seed.`);
  const text = await readRunText(file);
  // A trace can be named `.json` too, but its first line is a header.
  const isSchedule = /\.json$/i.test(file) && !startsWithHeader(text);
  try {
    const run = isSchedule
      ? quietly(() => runOfSchedule(readSchedule(text), submission))
      : readTrace(text);
    return { ...run, title: file };
  } catch (error) {
    return refuseOn(isSchedule ? ScheduleError : TraceError, file)(error);
  }
}

/** Records a scenario with the chosen seed, or else with one that fails. A failed run is shortened if possible. */
function runOfScenario(
  lab: Lab,
  scenario: Scenario,
  submission: LoadedSubmission,
  chosen?: number,
): FoundRun {
  const seed = chosen ?? failingSeed(lab, scenario, submission) ?? 1;
  const rules = { ...judged(lab, scenario, submission.specification), subject: submission.subject };
  const result = play({ ...rules, seed, record: true });
  const title = `${scenario.id} ${scenario.name}, seed ${seed}`;
  const shortest = result.verdict === 'passed' ? null : shortestRun(result, rules);
  if (shortest !== null) return { ...recordingOf(shortest), title: `${title}, the shortest run` };
  if (result.recording === null)
    throw new UsageError(`${title} has no run to debug. ${result.text}`);
  return { ...result.recording, ended: result, title };
}

/** The seed that the report shows. */
function failingSeed(
  lab: Lab,
  scenario: Scenario,
  submission: LoadedSubmission,
): number | undefined {
  const { violation, failure } = playScenario(lab, scenario, submission);
  return (violation ?? failure)?.seed;
}

/**
 * Records a saved schedule. The file does not say which rule it breaks, so we try three sets of rules in turn, and
 * return the first run that fails:
 *
 * 1. The rules of the lab that saved the schedule.
 * 2. The rules of the newest lab for which the Raft has code.
 * 3. The specification, without the schedule's liveness check.
 *
 * If all pass, the result is the second run.
 */
function runOfSchedule(schedule: Schedule, { subject, specification }: LoadedSubmission): Recorded {
  const fitting = labsOfSchedule(labs, schedule);
  // A schedule of labs 2F to 2H takes the first lab that fits it. `firstLabWith` throws if there is none.
  const isOfLaterLab = isExtended(schedule) || schedule.slowDisks;
  const newest = isOfLaterLab ? firstLabWith(fitting, []) : newestLab(fitting, { subject });
  const savingLab = fitting.find(({ id }) => schedule.scenario.startsWith(id)) ?? newest;
  const { properties, sampledRule } = searchRules(newest, specification);
  const { healing: _, ...withoutLivenessCheck } = schedule;
  const first = playSchedule(schedule, {
    subject,
    properties: searchRules(savingLab, specification).properties,
  });
  // `ended` is `null` if a run passes.
  const second = first.ended === null ? playSchedule(schedule, { subject, properties }) : first;
  const third =
    second.ended === null
      ? playSchedule(withoutLivenessCheck, { subject, properties: [sampledRule] })
      : second;
  const { events, ended } = third.ended === null ? second : third;
  return { run: runOf(schedule), events, ended: ended === null ? null : endingOf(ended) };
}
