import { join } from 'node:path';
import { expect, it } from 'vitest';
import { buildPrograms } from '../grade/build.ts';
import { ResultsDirectory } from './directory.ts';
import { fileOf } from './exports.test-helper.ts';
import { type ClassGrading, gradeClass } from './grade-class.ts';
import { classListOf } from './regrade.ts';
import { gradingOf, newFolder } from './samples.test-helper.ts';
import { onDisk } from './shapes.test-helper.ts';

/** Grades submissions that do not compile, which takes no time. */
async function graded(names: readonly string[], change: Partial<ClassGrading>) {
  const files = names.map((name) => fileOf(`${name}/raft.ts`, '}'));
  const folder = onDisk(Object.assign(fileOf('notes.pdf', ''), ...files));
  const out = join(newFolder(), 'results');
  await gradeClass(gradingOf({ folder, out, programs: await buildPrograms(), ...change }));
  return ResultsDirectory.open(out);
}

/** Returns the logins behind each submission, or `nothing handed in`. */
async function rowsOf(results: ResultsDirectory) {
  const all = await results.readAll();
  return Object.fromEntries(
    all.map(({ id, people, unreadable }) => [
      id,
      unreadable ?? people.map(({ login }) => login).join(),
    ]),
  );
}

it('a regrade with only the new submissions keeps all other grades', async () => {
  const list = ['ada', 'bo', 'cy', 'di', 'eve', 'fay'].map((login) => ({ login }));
  const from = await graded(['ada-final', 'bo+cy', 'di', 'di-2'], { list });
  const earlier = { from, only: 'latest' } as const;
  const after = await graded(['bo', 'di', 'eve'], { list: await classListOf(from), earlier });
  expect(await rowsOf(after)).toEqual({
    'ada-final': 'ada',
    bo: 'bo',
    'bo+cy': 'cy',
    di: 'di',
    eve: 'eve',
    fay: 'nothing handed in',
  });
});
