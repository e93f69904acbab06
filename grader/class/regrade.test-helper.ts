import { join } from 'node:path';
import { buildPrograms } from '../grade/build.ts';
import { ResultsDirectory } from './directory.ts';
import { type ClassGrading, gradeClass } from './grade-class.ts';
import { fileOf } from './intake/exports.test-helper.ts';
import { onDisk } from './intake/shapes.test-helper.ts';
import { gradingOf, newFolder } from './samples.test-helper.ts';

/** Grades submissions that do not compile, which takes no time. */
export async function graded(names: readonly string[], change: Partial<ClassGrading>) {
  const files = names.map((name) => fileOf(`${name}/raft.ts`, '}'));
  const folder = onDisk(Object.assign(fileOf('notes.pdf', ''), ...files));
  const out = join(newFolder(), 'results');
  await gradeClass(gradingOf({ folder, out, programs: await buildPrograms(), ...change }));
  return ResultsDirectory.open(change.out ?? out);
}

/** Returns the logins behind each submission, or `nothing handed in`. */
export async function rowsOf(results: ResultsDirectory) {
  const all = await results.readAll();
  return Object.fromEntries(
    all.map(({ id, people, unreadable }) => [
      id,
      unreadable ?? people.map(({ login }) => login).join(),
    ]),
  );
}
