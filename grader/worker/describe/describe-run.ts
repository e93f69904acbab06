/**
 * Describes a failed run of a Raft for a student's report.
 *
 * A failed run can have thousands of events. So this file first looks for the shortest run that fails in the same way,
 * and describes that one: its steps, the faulty step among them, and the student's lines behind it.
 */
import { url as debuggerUrl } from 'node:inspector';
import { codeLines, raftCalls } from '../../diagnosis/code-lines.ts';
import { withCrashLine } from '../../diagnosis/crash-line.ts';
import { listingOf } from '../../diagnosis/listing.ts';
import { type SuspectOptions, suspectOf } from '../../diagnosis/suspect.ts';
import { shortBlocks, shortCode } from '../../grade/report-limits.ts';
import type { RunBlock } from '../../run/report/blocks.ts';
import type { ConsoleLines } from '../../run/report/console-lines.ts';
import type { CodeReport } from '../../run/report/failure-text.ts';
import { finalServers } from '../../run/report/final-servers.ts';
import { describeLastSteps } from '../../run/report/last-steps.ts';
import { plainText } from '../../run/report/plain-text.ts';
import { describeKeySteps, type KeyStepOptions } from '../../run/report/raft-steps.ts';
import { describeShortRun } from '../../run/report/short-run.ts';
import type { Schedule } from '../../run/schedule.ts';
import {
  type Judged,
  judgeOf,
  type PlayedSchedule,
  playSchedule,
} from '../../run/search/player.ts';
import { shortestRun } from '../../run/search/shortest-run.ts';
import { recordingOf } from '../../run/search/shrink.ts';
import type { Subject } from '../../run/subject.ts';
import type { RunResult } from '../../run/verdict.ts';
import type { Recorded } from '../../trace/lines.ts';
import { overheard, quietly } from '../console.ts';

export interface DescribedRun extends CodeReport {
  /** The steps, and the states of the servers after them. Each part has a heading. */
  readonly steps: readonly RunBlock[];
  /** The few steps that matter, see `key-steps.ts`. */
  readonly keySteps: readonly RunBlock[];
  /** The shorter run; `null` if `steps` shows the end of the original run. */
  readonly shorter: Recorded | null;
  /** The schedule of the shorter run. */
  readonly schedule?: Schedule;
}

export interface DescribeOptions extends SuspectOptions {
  /** The output of the submission in this run. */
  readonly output?: ConsoleLines;
}

/**
 * Describes the shortest run that fails like this one. If there is none, it describes the last steps of the run itself.
 *
 * @param judged - The Raft, and the rules that have judged the run.
 */
export function describeFailedRun(
  result: RunResult,
  judged: Judged,
  { output = new Map(), ...options }: DescribeOptions = {},
): DescribedRun {
  // The search for the shortest run plays hundreds of runs, and would stop at each breakpoint of a debugger.
  const isDebugged = debuggerUrl() !== undefined;
  const shortest = isDebugged ? null : quietly(() => shortestRun(result, judged, options.alive));
  const { recording } = result;
  const subject = isDebugged ? null : judged.subject;
  if (shortest !== null) {
    const { schedule } = shortest;
    const { steps, untimed, output } = describeSchedule(schedule, judgeOf(judged, result));
    const shorter = recordingOf(shortest);
    const mistake = describeMistake(shorter, subject, { ...options, output, untimed });
    return { ...mistake, steps, shorter, schedule };
  }
  if (recording === null) return { steps: [], keySteps: [], code: [], shorter: null };
  const last = describeLastSteps(result.verdict, recording, output);
  const mistake = describeMistake({ ...recording, ended: result }, subject, { ...options, output });
  return {
    ...mistake,
    steps: shortBlocks([...last, ...finalServers(result.verdict, recording)]),
    shorter: null,
  };
}

/**
 * Describes the faulty step of a run: its lines of code, and the steps around it.
 *
 * @param subject - `null` if the code must not run again.
 */
export function describeMistake(
  run: Recorded,
  subject: Subject | null,
  options: SuspectOptions & Pick<KeyStepOptions, 'output' | 'untimed'>,
): Pick<DescribedRun, 'code' | 'focus' | 'listing' | 'keySteps'> {
  const suspect = suspectOf(run, options);
  const { alive } = options;
  const hasFailed = run.ended?.verdict !== 'passed';
  // To find the student's lines, the diagnosis calls the handlers again. `repeated` has what it needs for that.
  const repeated =
    subject !== null && hasFailed ? { subject, calls: () => raftCalls(run) } : undefined;
  const found = repeated
    ? quietly(() =>
        withCrashLine(codeLines(repeated.subject, run, suspect, alive), repeated, alive),
      )
    : { code: [] };
  const { code, focus } = shortCode(found);
  const keySteps = shortBlocks(
    describeKeySteps(run, { ...options, faulty: suspect?.event.n, code }),
  );
  const report = { ...found, keySteps: plainText(keySteps) };
  const listing = repeated && quietly(() => listingOf(repeated, report, alive));
  return { code, focus, listing, keySteps };
}

interface DescribedSchedule extends Pick<PlayedSchedule, 'events' | 'untimed' | 'ended'> {
  readonly steps: readonly RunBlock[];
  readonly output: ConsoleLines | undefined;
}

/**
 * Plays a schedule, and describes its run. Returns no steps if the run passes.
 *
 * @param name - The name of the run in the heading, such as "The saved run".
 */
export function describeSchedule(
  schedule: Schedule,
  judged: Judged,
  name?: string,
): DescribedSchedule {
  const [{ events, untimed, ended }, outputs] = overheard((listener) =>
    playSchedule(schedule, { ...judged, properties: [listener, ...judged.properties] }),
  );
  const output = outputs.get(schedule);
  if (ended === null) return { steps: [], events, untimed, ended, output };
  const run = { steps: schedule.steps.length, run: schedule, events, untimed, ended };
  const shown = describeShortRun(name === undefined ? run : { ...run, name }, output);
  const steps = shortBlocks([...shown, ...finalServers(ended.verdict, run)]);
  return { steps, events, untimed, ended, output };
}
