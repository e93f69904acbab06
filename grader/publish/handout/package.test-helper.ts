/** A repository with the kit, and a user who installs from it. npm downloads esbuild. */
import { createHash } from 'node:crypto';
import { cpSync, existsSync, mkdirSync, mkdtempSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { execa } from 'execa';
import { expect } from 'vitest';
import kit from '../../../package.json' with { type: 'json' };
import { ROOT } from '../../sandbox/root.ts';
import { readFiles } from './files.ts';
import { kitText } from './kit-files.ts';

export const top = mkdtempSync(join(tmpdir(), 'raft-package-'));
export const [repository, right, wrong] = ['kit', 'right', 'wrong'].map((name) =>
  join(top, name),
) as [string, string, string];
export const inClone = [process.execPath, join(ROOT, 'grader/cli/raft-lab.mjs')];
/** The environment of a user: without the variables of the npm and the vitest that run this test. */
const env = Object.fromEntries(
  Object.entries(process.env).filter(
    ([name]) =>
      !/^(RAFT_LAB_|npm_(config_(local_prefix|install_links)|package|lifecycle|command))/.test(
        name,
      ),
  ),
);

export type MoreVariables = Readonly<Record<string, string>>;

export async function run(
  cwd: string,
  [program = '', ...args]: readonly string[],
  more: MoreVariables = {},
) {
  const options = { cwd, reject: false, all: true, extendEnv: false } as const;
  const { exitCode, all } = await execa(program, args, {
    ...options,
    env: { ...env, NO_COLOR: '1', ...more },
  });
  return { code: exitCode, text: all };
}

export async function must(
  cwd: string,
  command: readonly string[],
  more: MoreVariables = {},
): Promise<string> {
  const { code, text } = await run(cwd, command, more);
  expect(code, `${command.join(' ')}\n${text}`).toBe(0);
  return text;
}

export async function commitAll(folder: string): Promise<void> {
  await must(folder, ['git', 'init', '-q']);
  await must(folder, ['git', 'add', '-A']);
  const author = ['-c', 'user.name=test', '-c', 'user.email=test@example.com'];
  await must(folder, ['git', ...author, 'commit', '-qm', 'all']);
}

async function hashOf(folder: string): Promise<string> {
  const hash = createHash('sha256');
  for (const [path, content] of await readFiles(folder)) hash.update(path).update(content);
  return hash.digest('hex');
}

/** Clones the repository, and packs it there. Returns the tarball, and what `npm ci` has printed. */
export async function packed(name: string, more: MoreVariables = {}) {
  const clone = join(top, name);
  await must(top, ['git', 'clone', '-q', repository, clone]);
  const printed = await must(clone, ['npm', 'ci'], more);
  await must(clone, ['npm', 'pack'], more);
  return { tarball: join(clone, `raft-lab-kit-${kit.version}.tgz`), printed };
}

export interface Installation {
  readonly folder: string;
  readonly modules: string;
  readonly installed: string;
  readonly bin: string;
}

/** Runs a command of npm that installs the kit. With `-g`, the global packages are in the folder, too. */
export async function install(
  name: string,
  command: readonly string[],
  more: MoreVariables = {},
): Promise<Installation> {
  const [folder, isGlobal] = [join(top, name), command.includes('-g')];
  mkdirSync(folder, { recursive: true });
  if (!isGlobal) writeFileSync(join(folder, 'package.json'), '{}');
  await must(folder, command, { ...more, npm_config_prefix: join(folder, 'prefix') });
  const modules = join(folder, isGlobal ? 'prefix/lib/node_modules' : 'node_modules');
  const bin = isGlobal ? join(folder, 'prefix/bin') : join(modules, '.bin');
  return { folder, modules, installed: join(modules, 'raft-lab-kit'), bin: join(bin, 'raft-lab') };
}

/** Grades one run, and returns the points, the hash of its trace and the version of the kit. */
export async function graded(cwd: string, command: readonly string[], raft: string) {
  const one = ['--scenario', '2A.11', '--seeds', '1', '--trace', 'trace.jsonl'];
  const { code, text } = await run(cwd, [...command, 'grade', raft, ...one]);
  return { code, end: text.split('\n').slice(-3) };
}

/** Commits the kit to {@link repository}, and writes two Rafts. Returns what the clone says about them. */
async function prepare() {
  const tracked = await must(ROOT, ['git', 'ls-files', '-co', '--exclude-standard']);
  for (const path of tracked.split('\n').filter((one) => existsSync(join(ROOT, one)))) {
    cpSync(join(ROOT, path), join(repository, path));
  }
  await commitAll(repository);
  for (const folder of [right, wrong]) cpSync(join(ROOT, 'reference'), folder, { recursive: true });
  const election = await kitText('reference/election.ts');
  const votesTwice = election.replace(/const voteFree = .*;/, 'const voteFree = true;');
  writeFileSync(join(wrong, 'election.ts'), votesTwice);
  return [await graded(top, inClone, right), await graded(top, inClone, wrong)];
}

export const expected = await prepare();

/** The installed kit must grade as the clone does, and write nothing into itself. */
export async function expectToWork({ folder, installed, bin }: Installation): Promise<void> {
  const before = await hashOf(installed);
  expect(await must(folder, [bin, '--version'])).toBe(kit.version);
  await must(folder, [bin, 'doctor']);
  await must(folder, [bin, 'init', 'labs']);
  const labs = join(folder, 'labs');
  const { text } = await run(join(labs, 'docs'), [bin, 'lab', '2A']);
  expect(text).toContain('Lab 2A Leader election — ../skeleton');
  expect(text).toContain('in ../labs/2A/README.md');
  expect(expected.map(({ code }) => code)).toEqual([0, 1]);
  expect(expected[0]?.end[1]).toMatch(/Its hash is [0-9a-f]{64}/);
  expect([await graded(labs, [bin], right), await graded(labs, [bin], wrong)]).toEqual(expected);
  expect(existsSync(join(labs, 'out/2A.11.html'))).toBe(true);
  expect(await hashOf(installed)).toBe(before);
}
