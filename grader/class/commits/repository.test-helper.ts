/** Makes real repositories with Git. */
import { execFileSync } from 'node:child_process';
import { mkdirSync, readdirSync, readFileSync, statSync } from 'node:fs';
import { devNull } from 'node:os';
import { join } from 'node:path';
import { folderOf } from '../samples.test-helper.ts';

export type CommitFiles = Readonly<Record<string, string | Buffer | { readonly linkTo: string }>>;

export interface MadeUpCommit {
  readonly time: string;
  readonly files: CommitFiles;
  /** The positions of its parents among the commits. By default, it follows the one before it. */
  readonly parents?: readonly number[];
}

export function git(folder: string, args: string | readonly string[], input?: Buffer): string {
  const env = { ...process.env, GIT_CONFIG_GLOBAL: devNull, GIT_CONFIG_NOSYSTEM: '1' };
  const identity = ['-c', 'user.name=Student', '-c', 'user.email=student@example.edu'];
  const words = typeof args === 'string' ? args.split(' ') : args;
  const options = { cwd: folder, env, input, stdio: 'pipe', maxBuffer: 1e8 } as const;
  return `${execFileSync('git', [...identity, ...words], options)}`.trim();
}

/** Makes a repository whose branch `main` ends with the last commit, and is checked out. Returns the commits' ids. */
export function writeRepository(
  folder: string,
  commits: readonly MadeUpCommit[],
  ...options: string[]
): string[] {
  mkdirSync(folder, { recursive: true });
  git(folder, ['init', '--quiet', '--initial-branch=main', ...options]);
  const data = (content: string | Buffer) => [
    `data ${Buffer.byteLength(content)}\n`,
    content,
    '\n',
  ];
  const stream = commits.flatMap(({ time, files, parents }, at) => [
    `reset refs/heads/main\ncommit refs/heads/main\nmark :${at + 1}\n`,
    `committer Student <student@example.edu> ${Date.parse(time) / 1000} +0100\n`,
    ...data(`Work ${at}`),
    ...(parents ?? (at === 0 ? [] : [at - 1])).map(
      (parent, position) => `${position === 0 ? 'from' : 'merge'} :${parent + 1}\n`,
    ),
    'deleteall\n',
    ...Object.entries(files).flatMap(([path, content]) =>
      typeof content === 'object' && 'linkTo' in content
        ? [`M 120000 inline ${path}\n`, ...data(content.linkTo)]
        : [`M 100644 inline ${path}\n`, ...data(content)],
    ),
    `\nget-mark :${at + 1}\n`,
  ]);
  const input = Buffer.concat(stream.map((part) => Buffer.from(part)));
  const ids = git(folder, 'fast-import --quiet --force', input).split('\n');
  git(folder, 'reset --quiet --hard');
  return ids;
}

function filesIn(name: string): Record<string, string> {
  const folder = folderOf(name);
  const paths = readdirSync(folder, { recursive: true, encoding: 'utf8' }).filter(
    (path) => /(?<!\.test|-helper)\.ts$/.test(path) && statSync(join(folder, path)).isFile(),
  );
  return Object.fromEntries(
    paths.map((path) => [`skeleton/${path}`, readFileSync(join(folder, path), 'utf8')]),
  );
}

function changed(files: Record<string, string>, path: string, find: RegExp, text: string) {
  const before = files[`skeleton/${path}`] ?? '';
  if (!find.test(before)) throw new Error(`${path} lacks ${find}`);
  return { ...files, [`skeleton/${path}`]: before.replace(find, text) };
}

const correct = filesIn('reference');

/** Rafts as they lie in a student's repository. */
export const RAFTS = {
  skeleton: filesIn('skeleton'),
  correct,
  /** It loads, and never starts an election. */
  idle: changed(correct, 'election.ts', /const mayStart = .*;/, 'const mayStart = false;'),
  /** It passes scenario 2A.1, and fails 2A.11. */
  unsafe: changed(correct, 'election.ts', /const voteFree = .*;/, 'const voteFree = true;'),
  /** It elects a leader, which accepts no command. */
  electing: changed(
    correct,
    'replication.ts',
    /if \(s.role !== 'leader'\)(?= return \{ state: s, effects: \[rejected)/,
    'if (s.currentTerm >= 0)',
  ),
  broken: changed(correct, 'election.ts', /$/, '\n}'),
};
