import { renameSync } from 'node:fs';
import { join } from 'node:path';
import { expect, it } from 'vitest';
import { buildPrograms } from '../grade/build.ts';
import { ResultsDirectory } from './directory.ts';
import { gradeClass } from './grade-class.ts';
import { classListOf } from './regrade.ts';
import { filesOf, gradingOf, newFolder, writeBroken } from './samples.test-helper.ts';
import { readUngraded } from './ungraded.ts';

it('an interrupted submission gets no 0 from an export that lacks it', async () => {
  const [folder, out] = [writeBroken(), join(newFolder(), 'results')];
  const list = [{ login: 'one' }, { login: 'two', group: 'A' }, { login: 'zoe', group: 'A' }];
  const grading = gradingOf({ folder, out, list, jobs: 1, programs: await buildPrograms() });
  const print = (): never => {
    throw new Error('interrupted');
  };
  await expect(gradeClass({ ...grading, print })).rejects.toThrow('interrupted');
  const from = await ResultsDirectory.open(out);
  expect(await readUngraded(from)).toMatchObject([{ id: 'two', people: list.slice(1) }]);

  const away = join(newFolder(), 'two');
  renameSync(join(folder, 'two'), away);
  expect(await gradeClass({ ...grading, resume: true })).toMatchObject({ absent: ['two'] });
  const earlier = { from, only: 'latest' } as const;
  const again = { ...grading, earlier, out: `${out}-2`, list: await classListOf(from) };
  expect(await gradeClass(again)).toMatchObject({ graded: 0, absent: ['two'] });
  expect(filesOf(again.out)['grades.csv']).toMatch(/\ntwo,two; zoe,A; A,,,,not graded yet\r\n$/);

  renameSync(away, join(folder, 'two-final'));
  expect(await gradeClass({ ...again, resume: true })).toMatchObject({ graded: 1, absent: [] });
  expect(Object.keys(filesOf(again.out)).join()).not.toContain('ungraded');
});
