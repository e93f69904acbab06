/** The schedules in a student's folder. Each is a run that failed once, and must not fail again. */
import { mkdir, readdir, readFile, writeFile } from 'node:fs/promises';
import { join } from 'node:path';
import { searchRules } from '../../conformance/judged-scenario.ts';
import { codeLines } from '../../debug/code-lines.ts';
import { readSchedule, ScheduleError, scheduleText } from '../../explore/file.ts';
import type { Judged } from '../../explore/player.ts';
import { recordingOf } from '../../explore/shrink.ts';
import type { Lab } from '../../run/lab.ts';
import { gradeScenario } from '../../run/points.ts';
import type { Schedule } from '../../run/schedule.ts';
import { type RunVerdict, resultWithoutRun } from '../../run/verdict.ts';
import { quietly } from '../worker/console.ts';
import { describeSchedule } from '../worker/describe-run.ts';
import type { DescribedFailure, LoadedSubmission } from './in-process.ts';

/** The folder for schedules, inside the folder of the submission. */
const FOLDER = 'schedules';

export interface SavedRuns {
  readonly passed: number;
  readonly failed: readonly DescribedFailure[];
  /** A sentence for each file that cannot be read. */
  readonly problems: readonly string[];
}

/** Plays all schedules of a submission, in the order of their names. */
export async function playSavedSchedules(
  { folder, subject, specification }: LoadedSubmission,
  lab: Lab,
): Promise<SavedRuns> {
  const { properties, sampledRule } = searchRules(lab, specification);
  const names = await readdir(join(folder, FOLDER)).catch(() => []);
  const failed: DescribedFailure[] = [];
  const problems: string[] = [];
  let passed = 0;
  for (const name of names.filter((one) => one.endsWith('.json')).sort()) {
    const file = `${FOLDER}/${name}`;
    const schedule = await readOrExplain(join(folder, file));
    if (typeof schedule === 'string') {
      problems.push(`${file} cannot be played: ${schedule}`);
      continue;
    }
    // A plain rule is easier to read than the specification, which would also take too long for a healing.
    const { healing: _, ...steps } = schedule;
    const failure =
      playSaved(file, schedule, { subject, properties }) ??
      playSaved(file, steps, { subject, properties: [sampledRule] });
    if (failure === null) passed += 1;
    else failed.push(failure);
  }
  return { passed, failed, problems };
}

/** The schedule in a file, or the reason why there is none. */
async function readOrExplain(path: string): Promise<Schedule | string> {
  try {
    return readSchedule(await readFile(path));
  } catch (error) {
    // Errors of the file system have a code.
    if (error instanceof Error && (error instanceof ScheduleError || 'code' in error)) {
      return error.message;
    }
    throw error;
  }
}

/** Plays a schedule. A failure is reported as a failed scenario worth 0 points. */
function playSaved(file: string, schedule: Schedule, judged: Judged): DescribedFailure | null {
  const { steps, events, ended } = describeSchedule(schedule, judged, 'The saved run');
  if (ended === null) return null;
  const { server = null, handler = null, rule = null } = ended.blame;
  const run = {
    ...resultWithoutRun({ scenario: file, seed: 1 }, ended.verdict, ended.message),
    server,
    handler,
    rule,
    events: events.length,
  };
  const about = {
    id: file,
    name: 'saved-run',
    title: 'A run that failed before must not fail again',
    kind: 'safety',
    points: 0,
  } as const;
  const shorter = recordingOf({ schedule, events, ended });
  const code = quietly(() => codeLines(judged.subject, shorter));
  const details = { scenario: gradeScenario(about, [run]), run, code, steps, replay: null };
  return { details, shorter, whole: null };
}

/** The name of the file for a run that has failed like this. */
export function nameFor({ rule, verdict }: RunVerdict): string {
  return rule?.id ?? verdict.replaceAll(' ', '-');
}

/**
 * Saves a schedule as a test of a submission. It never replaces another schedule.
 *
 * @param name - The name of the file without `.json`. If the name is taken, a number is appended.
 * @returns The path of the file.
 */
export async function saveSchedule(
  folder: string,
  name: string,
  schedule: Schedule,
): Promise<string> {
  await mkdir(join(folder, FOLDER), { recursive: true });
  const text = scheduleText(schedule);
  for (let number = 1; ; number++) {
    const file = join(folder, FOLDER, `${name}${number === 1 ? '' : `-${number}`}.json`);
    const isThere = await writeFile(file, text, { flag: 'wx' }).then(
      () => true,
      async (error: NodeJS.ErrnoException) => {
        if (error.code === 'EEXIST') return (await readFile(file, 'utf8')) === text;
        throw error;
      },
    );
    if (isThere) return file;
  }
}
