/** For tests: a weakening as a user would make it, by editing a copy of `spec/`. */
import { cpSync, mkdtempSync, readFileSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';

const mistakes = readFileSync('spec/weakenings/Weakenings.tla', 'utf8');
const definition = (name: string) => new RegExp(`^${name}(\\([^)]*\\) +==.*\\n(?: .*\\n)*)`, 'm');

export function weakened(raft: string, breaks: Readonly<Record<string, string>>): string {
  // Each model replaces Replications, so an edit of it would change nothing.
  return Object.entries(breaks)
    .filter(([rule]) => rule !== 'Replications')
    .reduce(
      (text, [rule, wrong]) =>
        text.replace(definition(rule), () => rule + definition(wrong).exec(mistakes)?.[1]),
      raft,
    );
}

export function editedSpec(edit: (raft: string) => string): string {
  const folder = mkdtempSync(join(tmpdir(), 'raft-idea-'));
  cpSync('spec', folder, { recursive: true });
  writeFileSync(join(folder, 'Raft.tla'), edit(readFileSync('spec/Raft.tla', 'utf8')));
  return folder;
}
