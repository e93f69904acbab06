import { mkdtempSync, readFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { expect, it } from 'vitest';
import { lab } from '../../../labs/2H/lab.ts';
import { optionalLabs } from '../../../labs/optional.ts';
import { writeFiles } from '../../output/folder.ts';
import { kitSkeleton } from './kit-files.ts';
import { addStarters, startersFile } from './starters.ts';

it('lab 2H adds its two files to an older skeleton, and replaces no work', async () => {
  const project = mkdtempSync(join(tmpdir(), 'raft-starters-'));
  const skeleton = await kitSkeleton();
  const older = [...skeleton.keys()].filter((path) => !path.includes('disk'));
  const own = older.map((path) => [path, 'mine'] as const);
  await writeFiles(project, new Map([...own, ...startersFile(skeleton)]));

  const stubs = 'skeleton/disk/writes.ts';
  expect(await addStarters(project, [lab])).toEqual(['skeleton/contract/disk.ts', stubs]);
  await writeFiles(project, new Map([[stubs, 'mine']]));
  expect(await addStarters(project, [lab])).toEqual([]);
  const isOwn = (path: string): boolean => readFileSync(join(project, path), 'utf8') === 'mine';
  expect([...older, stubs].every(isOwn)).toBe(true);
});

it('no lab changes a folder that has all starters', async () => {
  const project = mkdtempSync(join(tmpdir(), 'raft-starters-'));
  const skeleton = await kitSkeleton();
  const own = [...skeleton.keys()].map((path) => [path, 'mine'] as const);
  await writeFiles(project, new Map([...own, ...startersFile(skeleton)]));
  expect(await addStarters(project, optionalLabs)).toEqual([]);
});
