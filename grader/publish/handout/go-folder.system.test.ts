import { existsSync } from 'node:fs';
import { join } from 'node:path';
import { expect, it } from 'vitest';
import { raftLab } from '../../testing/run.test-helper.ts';
import { courseWith, top } from './go-folder.test-helper.ts';

it('a course in two languages leaves the choice to --language', async () => {
  const folder = join(top, 'mixed');
  const printed = await raftLab('init', folder, '--course', courseWith('[typescript, go]'));
  expect(printed.text).toContain('Add --language typescript or --language go.');
  expect([printed.code, existsSync(folder)]).toEqual([2, false]);
});
