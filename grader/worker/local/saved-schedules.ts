/** The schedules in a student's folder. Each is a run that failed once, and must not fail again. */
import { existsSync } from 'node:fs';
import { readFile } from 'node:fs/promises';
import { join } from 'node:path';
import { folderAround } from '../../grade/code.ts';
import { writeKitFile } from '../../output/file.ts';
import type { Schedule } from '../../run/schedule.ts';
import { readSchedule, ScheduleError, scheduleText } from '../../run/search/file.ts';
import type { RunVerdict } from '../../run/verdict.ts';
import { listFolder } from '../../sandbox/files/list-folder.ts';

/** The folder for schedules, inside the folder of the submission. */
const FOLDER = 'schedules';

export interface SavedSchedules {
  /** The schedules by their paths in the submission's folder, in the order of their names. */
  readonly schedules: ReadonlyMap<string, Schedule>;
  /** A sentence for each file that cannot be read. */
  readonly problems: readonly string[];
}

/** @param raft - The folder of the submission, or its `.wasm` file. */
export async function readSavedSchedules(raft: string): Promise<SavedSchedules> {
  const folder = folderAround(raft);
  const names = await listFolder(join(folder, FOLDER)).catch(() => []);
  const schedules = new Map<string, Schedule>();
  const problems: string[] = [];
  for (const name of names.filter((one) => one.endsWith('.json')).sort()) {
    const file = `${FOLDER}/${name}`;
    const schedule = await readOrExplain(join(folder, file));
    if (typeof schedule === 'string') problems.push(`${file} cannot be run: ${schedule}`);
    else schedules.set(file, schedule);
  }
  return { schedules, problems };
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

/** The name of the file for a run that has failed like this. */
export function nameFor({ rule, verdict }: RunVerdict): string {
  return rule?.id ?? verdict.replaceAll(' ', '-');
}

/**
 * Saves a schedule as a test of a submission. It never replaces another schedule.
 *
 * @param raft - The folder of the submission, or its `.wasm` file.
 * @param name - The name of the file without `.json`. If the name is taken, a number is appended.
 * @returns The path of the file.
 */
export async function saveSchedule(
  raft: string,
  name: string,
  schedule: Schedule,
): Promise<string> {
  const folder = folderAround(raft);
  const text = scheduleText(schedule);
  for (let number = 1; ; number++) {
    const suffix = number === 1 ? '' : `-${number}`;
    const file = join(folder, FOLDER, `${name}${suffix}.json`);
    if (!existsSync(file)) writeKitFile(file, text);
    if ((await readFile(file, 'utf8')) === text) return file;
  }
}
