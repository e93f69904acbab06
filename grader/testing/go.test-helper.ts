/** The Rafts in Go that tests use. Those tests need Go, so they are in the system tier or in the exam. */
import { spawnSync } from 'node:child_process';
import { cpSync, existsSync, mkdtempSync, readFileSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import type { Edit } from '../sandbox/compile/bundle.ts';
import { ROOT } from '../sandbox/root.ts';

export const HAS_GO = spawnSync('go', ['version']).status === 0;
export const GO_SKELETON = join(ROOT, 'skeleton/go');
export const GO_SOLUTION = join(ROOT, 'labs/solutions/go');
/** Switches lab 2F on, as its handout says. */
export const GO_STEADY: Edit = {
  file: 'steady_leader.go',
  find: '//go:build ignore\n',
  replace: '',
};

/** Copies the solution to a temporary folder, with edits. An edit whose `find` is empty writes a whole file. */
export function goCopy(edits: readonly Edit[] = [], original = GO_SOLUTION): string {
  const folder = mkdtempSync(join(tmpdir(), 'go-'));
  cpSync(original, folder, { recursive: true });
  for (const { file, find, replace } of edits) {
    const path = join(folder, file);
    const parts = find !== '' && existsSync(path) ? readFileSync(path, 'utf8').split(find) : [];
    if (find !== '' && parts.length !== 2) throw new Error(`${file} must have this once: ${find}`);
    writeFileSync(path, find === '' ? replace : parts.join(replace));
  }
  return folder;
}
