/**
 * The test subjects of lab 2T: edits of the model solution of lab 2B, as minified code. Students get them, so they have
 * nothing of the reference, and nothing of a later lab.
 *
 * A scenario can expose each of the wrong Rafts by itself, without the properties of the grader. Each of the correct
 * ones passes labs 2A and 2B. `test-subjects.exam.test.ts` checks both.
 */
import type {
  CorrectRaft,
  TestSubject,
  TestSubjects,
} from '../practice/own-scenarios/test-subjects.ts';
import { bundle, type Edit } from '../sandbox/compile/bundle.ts';
import { codeOf } from './mutation-test.ts';
import { CORRECT_SUBJECTS, WRONG_SUBJECTS } from './subject-edits.ts';
import { testedRaft } from './tested-rafts.ts';
import { variants } from './variants.ts';

/** A source map without sources, because students must not see how the solution is organized. */
const NO_MAP = JSON.stringify({ version: 3, sources: [], names: [], mappings: '' });

/** @param solution - A folder with the model solution of lab 2B. */
export async function editedSubjects(solution: string): Promise<TestSubjects> {
  const build = async (
    subject: Omit<TestSubject, 'bundle'>,
    edits: readonly Edit[],
  ): Promise<TestSubject> => {
    const code = await bundle(solution, { edits, minify: true });
    return { ...subject, bundle: { ...code, name: 'subjects', sourceMap: NO_MAP, insertions: [] } };
  };
  const correct = Object.entries(CORRECT_SUBJECTS).map(([id, { story, edits }]) =>
    build({ id, kind: 'right', story, lacks: 'crashes' }, edits),
  );
  const wrong = Object.entries(WRONG_SUBJECTS).map(([id, edits]) =>
    build({ id, kind: 'wrong', story: testedRaft(id).story }, edits),
  );
  return { version: 1, rafts: await Promise.all([...correct, ...wrong]) };
}

/** The reference and all variants, on which an instructor tests private scenarios. */
export function allCorrectRafts(): readonly CorrectRaft[] {
  return variants.map((raft) => ({
    id: raft.id,
    lacks: raft.lacks,
    isExtended: raft.isExtended === true,
    hasSlowDisk: raft.hasSlowDisk === true,
    code: () => codeOf(raft),
  }));
}
