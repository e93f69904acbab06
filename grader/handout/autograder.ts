/**
 * An archive with the built grader. It runs on Gradescope, as a GitHub action, or on a dedicated grading machine.
 *
 * It does not contain the reference, so code that escapes the sandbox cannot read the solution.
 */
import { readdir, readFile } from 'node:fs/promises';
import { join } from 'node:path';
import { type Zippable, zipSync } from 'fflate';
import { temporaryFolder } from '../grade/children.ts';
import { AUTOGRADER_FILES, buildHandoutEngine } from './engine.ts';
import { ENGINE, KIT, kitText, packageFiles } from './packages.ts';

export interface AutograderOptions {
  /** The ids of the labs to grade. Default: all. */
  readonly labs: readonly string[];
  readonly salt?: string;
  readonly seeds?: number;
  /** The time limit of the platform in minutes. */
  readonly minutes: number;
  /** Shows everybody's points to everybody. */
  readonly leaderboard: boolean;
}

/** Copied files, by their paths in the archive. Do not change the action's path: course workflows refer to it. */
const COPIED = {
  LICENSE: 'LICENSE',
  'grader/action/action.yml': 'grader/handout/action/action.yml',
  'grader/report/results.schema.json': 'grader/report/results.schema.json',
};
const PROGRAMS = ['setup.sh', 'run_autograder'];
/**
 * Grading stops this long before the platform's time limit. Otherwise the platform would kill the grader, and the
 * results would be lost.
 */
const SECONDS_LEFT = 30;

/** One build serves all archives of this process. */
let engineFiles: ReturnType<typeof buildEngineFiles> | null = null;

/** Returns the archive. The same options give the same bytes. */
export async function autograderZip(options: AutograderOptions): Promise<Uint8Array> {
  const files = new Map<string, string | Uint8Array>([['settings.sh', settings(options)]]);
  for (const [path, source] of Object.entries(COPIED)) files.set(path, await kitText(source));
  // The grader needs the contract, and recognizes the other files of the skeleton in a submission.
  for (const folder of ['skeleton', 'skeleton/contract']) {
    for (const name of (await readdir(join(KIT, folder))).filter((one) => one.endsWith('.ts'))) {
      files.set(`${folder}/${name}`, await kitText(`${folder}/${name}`));
    }
  }
  engineFiles ??= buildEngineFiles();
  for (const [name, bytes] of await engineFiles) files.set(`${ENGINE}/${name}`, bytes);
  for (const [path, text] of await packageFiles('raft-autograder', ['esbuild'])) {
    files.set(path, text);
  }
  return zipped(files);
}

async function zipped(files: ReadonlyMap<string, string | Uint8Array>): Promise<Uint8Array> {
  const archive: Zippable = {};
  for (const [path, content] of files) {
    const bytes = typeof content === 'string' ? Buffer.from(content) : content;
    archive[path] = [bytes, attributes(0o644)];
  }
  for (const name of PROGRAMS) {
    const text = await kitText(`grader/handout/gradescope/${name}`);
    archive[name] = [Buffer.from(text), attributes(0o755)];
  }
  // The earliest time that a zip file supports, in any time zone.
  return zipSync(archive, { mtime: new Date(1980, 0, 1) });
}

/** Encodes Unix permissions as the attributes of a zip entry. */
function attributes(mode: number): { readonly os: number; readonly attrs: number } {
  return { os: 3, attrs: (0o100000 | mode) * 0x10000 };
}

/** The settings that `run_autograder` reads. */
function settings({ labs, salt, seeds, minutes, leaderboard }: AutograderOptions): string {
  const options = [
    ...(labs.length === 0 ? [] : ['--lab', ...labs]),
    ...(salt === undefined ? [] : ['--salt', salt]),
    ...(seeds === undefined ? [] : ['--seeds', `${seeds}`]),
  ];
  const quoted = options.map((option) => `'${option.replaceAll("'", "'\\''")}'`).join(' ');
  return [
    '# Options and time limit of the grading. Written by npx raft-lab kit gradescope.',
    `GRADE_OPTIONS=(${quoted})`,
    `SECONDS_MAX=${minutes * 60 - SECONDS_LEFT}`,
    `LEADERBOARD=${leaderboard ? 1 : 0}`,
    '',
  ].join('\n');
}

async function buildEngineFiles(): Promise<ReadonlyMap<string, Uint8Array>> {
  const folder = temporaryFolder();
  await buildHandoutEngine(folder, AUTOGRADER_FILES);
  const files = new Map<string, Uint8Array>();
  for (const name of await readdir(folder)) {
    files.set(name, await readFile(join(folder, name)));
  }
  return files;
}
