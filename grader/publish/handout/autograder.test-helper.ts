import {
  chmodSync,
  cpSync,
  mkdirSync,
  mkdtempSync,
  readFileSync,
  rmSync,
  symlinkSync,
  writeFileSync,
} from 'node:fs';
import { tmpdir } from 'node:os';
import { dirname, join } from 'node:path';
import { execa } from 'execa';
import { unzipSync } from 'fflate';
import { afterAll, afterEach, beforeAll, beforeEach, expect } from 'vitest';
import { ROOT } from '../../sandbox/root.ts';
import { type AutograderOptions, autograderZip } from './autograder.ts';

/** The folders as the platform has them. */
export const root = mkdtempSync(join(tmpdir(), 'raft-autograder-'));

export const source = join(root, 'source');

export const submission = join(root, 'submission');

/** Programs that stand in for those of the system. */
export const tools = join(root, 'tools');

export const PATH = `${tools}:${process.env['PATH']}`;

export const OPTIONS: AutograderOptions = {
  labs: ['2A'],
  salt: `it's`,
  minutes: 10,
  leaderboard: false,
};

export let archive: Uint8Array = new Uint8Array();

export function set(options: string, seconds: number): void {
  writeFileSync(
    join(source, 'settings.sh'),
    `GRADE_OPTIONS=(${options})\nSECONDS_MAX=${seconds}\nLEADERBOARD=1\n`,
  );
}

/** Puts a Raft into the submission, with a bug when there is one. */
export function handIn(folder: string, bug: (election: string) => string = (text) => text): void {
  const to = join(submission, folder);
  cpSync(join(ROOT, 'reference'), to, { recursive: true });
  writeFileSync(join(to, 'election.ts'), bug(readFileSync(join(to, 'election.ts'), 'utf8')));
}

interface Document {
  readonly score: number;
  readonly output: string;
  readonly leaderboard?: readonly { readonly name: string; readonly value: number }[];
  readonly tests?: readonly {
    readonly number: string;
    readonly status: string;
    readonly score: number;
    readonly visibility: string;
  }[];
}

export const results = join(root, 'results/results.json');

export function runAutograder(env: Readonly<Record<string, string>> = {}) {
  return execa(join(source, 'run_autograder'), {
    cwd: root,
    env: { AUTOGRADER_ROOT: root, PATH, ...env },
    reject: false,
  });
}

export async function graded(): Promise<Document> {
  expect((await runAutograder()).exitCode).toBe(0);
  return JSON.parse(readFileSync(results, 'utf8'));
}

export function unpackAutograder(): void {
  afterAll(() => rmSync(root, { recursive: true }));
  mkdirSync(tools);
  afterEach(() => rmSync(join(tools, 'node'), { force: true }));
  beforeAll(async () => {
    archive = await autograderZip(OPTIONS);
    for (const [path, bytes] of Object.entries(unzipSync(archive))) {
      mkdirSync(dirname(join(source, path)), { recursive: true });
      writeFileSync(join(source, path), bytes);
    }
    chmodSync(join(source, 'run_autograder'), 0o755);
    // As npm ci would leave it.
    const installed = join(source, 'node_modules');
    mkdirSync(installed);
    for (const name of ['esbuild', '@esbuild']) {
      symlinkSync(join(ROOT, 'node_modules', name), join(installed, name));
    }
  });

  beforeEach(() => {
    rmSync(submission, { recursive: true, force: true });
    mkdirSync(submission);
    set(`--scenario 2A.1 2A.11`, 60);
  });
}
