import { mkdirSync, mkdtempSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join, resolve } from 'node:path';
import { afterAll, expect, it } from 'vitest';
import { UsageError } from '../command-line.ts';
import { usualRaft } from '../places.ts';
import { readPlayArguments } from './play-arguments.ts';

const raft = mkdtempSync(join(tmpdir(), 'raft-lab-arguments-'));
afterAll(() => rmSync(raft, { recursive: true }));
const [saved, download] = [join(raft, 'schedules', 'played.json'), join(raft, 'raft-run.json')];
mkdirSync(join(raft, 'schedules'));
writeFileSync(join(raft, 'raft.ts'), '');
for (const file of [saved, download]) writeFileSync(file, '{"servers":["a"],"steps":[]}');

it('a saved test runs on the Raft that it belongs to, unless the user names another', async () => {
  const { folder, run } = await readPlayArguments([saved]);
  expect([resolve(folder), run?.servers]).toEqual([raft, ['a']]);
  expect((await readPlayArguments([saved, 'reference'])).folder).toBe('reference');
});

it('any other file runs on the usual Raft', async () => {
  expect((await readPlayArguments([download])).folder).toBe(usualRaft());
  expect(await readPlayArguments([])).toEqual({ folder: usualRaft(), run: null });
});

it.each([
  [['trace.jsonl'], 'is a trace'],
  [['missing.json'], 'Cannot read missing.json'],
  [['a.json', 'b.json'], 'one run at a time'],
  [['skeleton', 'reference'], 'use --beside'],
  [['https://example.org/#run=6.abc'], 'cut off or changed'],
])('refuses %j', async (names, message) => {
  const refused = readPlayArguments(names);
  await expect(refused).rejects.toThrow(UsageError);
  await expect(refused).rejects.toThrow(message);
});
