/** Commits a folder as a user does. */
import { execFileSync } from 'node:child_process';
import { readdirSync, writeFileSync } from 'node:fs';
import { join, relative } from 'node:path';
import { temporaryFolder } from '../sandbox/process/cleanup.ts';

/** Returns the files that `git add -A` leaves out, if the user's global gitignore has these patterns. */
export function lostInClone(folder: string, ignored: readonly string[]): readonly string[] {
  const home = temporaryFolder();
  writeFileSync(join(home, 'ignore'), ignored.join('\n'));
  const settings = ['-c', `core.excludesFile=${join(home, 'ignore')}`];
  const places = [`--git-dir=${join(home, 'git')}`, `--work-tree=${folder}`];
  const git = (...args: string[]): string =>
    execFileSync('git', [...settings, ...places, ...args], { cwd: folder, encoding: 'utf8' });
  git('init', '--quiet');
  git('add', '--all');
  const taken = new Set(git('ls-files', '-z').split('\0'));
  return readdirSync(folder, { recursive: true, withFileTypes: true })
    .filter((entry) => entry.isFile())
    .map(({ parentPath, name }) => relative(folder, join(parentPath, name)))
    .filter((path) => !taken.has(path))
    .sort();
}
