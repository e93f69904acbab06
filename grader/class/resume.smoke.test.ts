import { renameSync, rmSync } from 'node:fs';
import { join } from 'node:path';
import { expect, it } from 'vitest';
import { buildPrograms } from '../grade/build.ts';
import { ResultsDirectory } from './directory.ts';
import { gradeClass } from './grade-class.ts';
import { classListOf } from './regrade.ts';
import { filesOf, gradingOf, newFolder, writeBroken } from './samples.test-helper.ts';
import { readUngraded } from './ungraded.ts';

it('a resumed grading grades only the missing submissions, and gives the same files', async () => {
  const out = join(newFolder(), 'results');
  const grading = gradingOf({ folder: writeBroken(), out, programs: await buildPrograms() });
  await gradeClass(grading);
  const whole = filesOf(out);
  renameSync(join(out, 'submissions/two'), join(out, 'submissions/.unfinished-two'));
  rmSync(join(out, 'grades.csv'));
  expect(await gradeClass({ ...grading, resume: true })).toMatchObject({ graded: 1, before: 1 });
  expect(filesOf(out)).toEqual(whole);
  const newer = gradeClass({ ...grading, resume: true, kit: { ...grading.kit, version: '2' } });
  await expect(newer).rejects.toThrow(/was graded with version 1 of the kit\. .* class regrade /);
});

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
