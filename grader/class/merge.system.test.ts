import { mkdirSync, writeFileSync } from 'node:fs';
import { dirname, join } from 'node:path';
import { expect, it } from 'vitest';
import { buildPrograms } from '../grade/build.ts';
import { gradeClass } from './grade-class.ts';
import { merge } from './merge.ts';
import { filesOf, gradingOf, newFolder, writeBroken } from './samples.test-helper.ts';

it('two shards merge into the files of the whole class, also in folders that macOS has touched', async () => {
  const [whole = '', first = '', second = '', merged = ''] = [1, 2, 3, 4].map(() =>
    join(newFolder(), 'results'),
  );
  for (const folder of [first, merged]) {
    mkdirSync(folder);
    writeFileSync(join(folder, '.DS_Store'), '');
  }
  const grading = gradingOf({ folder: writeBroken(), out: whole, programs: await buildPrograms() });
  await gradeClass({ ...grading, termFolder: dirname(whole) });
  await gradeClass({ ...grading, out: first, shard: { index: 1, of: 2 } });
  await gradeClass({ ...grading, out: second, shard: { index: 2, of: 2 } });
  expect(await merge([second, first], merged)).toBe(2);
  expect(filesOf(merged)).toEqual({ ...filesOf(whole), '.DS_Store': '' });
});
