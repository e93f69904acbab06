import { renameSync, rmSync } from 'node:fs';
import { join } from 'node:path';
import { expect, it } from 'vitest';
import { buildPrograms } from '../grade/build.ts';
import { gradeClass } from './grade-class.ts';
import { filesOf, gradingOf, newFolder, writeBroken } from './samples.test-helper.ts';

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
