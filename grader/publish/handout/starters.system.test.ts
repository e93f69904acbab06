import { mkdtempSync, readdirSync, symlinkSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { expect, it } from 'vitest';
import { optionalLabs } from '../../../labs/optional.ts';
import { writeFiles } from '../../output/folder.ts';
import { addStarters, startersFile } from './starters.ts';

it('no starter is written outside the folder', async () => {
  const top = mkdtempSync(join(tmpdir(), 'raft-starters-'));
  const project = join(top, 'labs');
  const paths = ['skeleton/kv.ts', 'skeleton/disk/writes.ts', 'skeleton/service/../../../up.ts'];
  const starters = startersFile(new Map(paths.map((path) => [path, ''])));
  await writeFiles(project, new Map([['skeleton/raft.ts', ''], ...starters]));
  symlinkSync(top, join(project, 'skeleton/disk'), 'junction');
  expect(await addStarters(project, optionalLabs)).toEqual(['skeleton/kv.ts']);
  expect(readdirSync(top)).toEqual(['labs']);
});
