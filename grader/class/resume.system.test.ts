import { existsSync, mkdirSync, readdirSync, renameSync, rmSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { expect, it, vi } from 'vitest';
import { buildPrograms } from '../grade/build.ts';
import { ResultsDirectory } from './directory.ts';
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

it("a grading is finished only with its last page, and deletes no file of the user's", async () => {
  const out = newFolder();
  const grading = gradingOf({ folder: writeBroken(), out, programs: await buildPrograms() });
  const notes = join(out, '.unfinished-notes');
  writeFileSync(notes, 'mine');
  await expect(gradeClass(grading)).rejects.toThrow('contains other files');
  rmSync(notes);

  vi.spyOn(ResultsDirectory.prototype, 'writeSimilar').mockRejectedValueOnce(new Error('killed'));
  await expect(gradeClass(grading)).rejects.toThrow('killed');
  expect(existsSync(join(out, 'grades.csv'))).toBe(false);

  writeFileSync(notes, 'mine');
  mkdirSync(join(out, 'similar'));
  for (const name of ['7.html', '7-notes.txt']) writeFileSync(join(out, 'similar', name), '');
  await gradeClass({ ...grading, resume: true });
  expect(readdirSync(out)).toEqual(expect.arrayContaining(['.unfinished-notes', 'grades.csv']));
  expect(readdirSync(join(out, 'similar'))).toEqual(['7-notes.txt']);
});
