import { existsSync, mkdtempSync, readFileSync, rmSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { expect, it } from 'vitest';
import { writeFiles } from '../../output/folder.ts';
import { keptPolicyFiles, policyFiles, policyNotes } from './ai-policy.ts';

const [AGENTS, SETTINGS] = ['AGENTS.md', '.vscode/settings.json'];

/** Writes the files that are not kept, and returns the notes. */
async function update(out: string): Promise<string> {
  const [kept, notes] = [keptPolicyFiles(out), policyNotes(out)];
  const files = [...(await policyFiles())].filter(([path]) => !kept.includes(path));
  await writeFiles(out, new Map(files));
  return notes.join('\n');
}

it('AGENTS.md has at most 200 words', async () => {
  const words = String((await policyFiles()).get(AGENTS)).split(/\s+/);
  expect(words).toContain('handler');
  expect(words.length).toBeLessThanOrEqual(200);
});

it.each([
  [AGENTS, SETTINGS],
  [SETTINGS, AGENTS],
])('two updates keep an edited %s, and leave out a deleted %s', async (edited, deleted) => {
  const out = mkdtempSync(join(tmpdir(), 'raft-policy-'));
  await update(out);
  await writeFiles(out, new Map([[edited, 'mine']]));
  rmSync(join(out, deleted));
  expect([await update(out), await update(out)]).toEqual(['', '']);
  expect(readFileSync(join(out, edited), 'utf8')).toBe('mine');
  expect(existsSync(join(out, deleted))).toBe(false);
});

it('an older folder keeps its settings, and the first update says what they lack', async () => {
  const out = mkdtempSync(join(tmpdir(), 'raft-policy-'));
  const own = '{\n  // Mine.\n  "editor.inlineSuggest.enabled": false\n}';
  await writeFiles(out, new Map([[SETTINGS, own]]));
  expect((await update(out)).split('\n').slice(1)).toEqual([
    '  "github.copilot.enable": {"*":false},',
    '  "github.copilot.nextEditSuggestions.enabled": false,',
  ]);
  expect(await update(out)).toBe('');
  expect(readFileSync(join(out, SETTINGS), 'utf8')).toBe(own);
  expect(existsSync(join(out, AGENTS))).toBe(true);
});
