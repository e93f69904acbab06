/** A doubt takes the place of a grade that could be wrong. No file of the gradebook has such a grade. */
import { shellWord } from '../../run/report/replay-hint.ts';
import type { GradedClass } from './grading.ts';

export interface Doubt {
  /** A sentence that says why there is no grade. The report lists all students with the same cause together. */
  readonly cause: string;
  /** A sentence that says how to settle it. */
  readonly remedy: string;
  /** The lab in doubt, if the doubt about a cell comes from one. */
  readonly lab?: string;
  /** The facts about this student, such as two times that disagree. */
  readonly detail?: string;
  /** Set if `keep` or `--replace` settles it. The report adds both to the remedy, with the names of the students. */
  readonly isAboutEntry?: true;
  /** Set if it only holds back the 0 of a student without an upload. An entry by hand then needs no question. */
  readonly isUnprovenZero?: true;
}

/** Takes the place of a grade like a doubt, but the instructor has nothing to settle. */
export const STILL_OPEN: Doubt = { cause: 'The student can still hand in.', remedy: '' };

export function isDoubt(points: number | Doubt): points is Doubt {
  return typeof points !== 'number';
}

/** Returns the command that grades the new uploads of a results folder, and records the times of a newer list. */
export function regradeCommand(
  { path, labs, isInTerm }: Pick<GradedClass, 'path' | 'labs' | 'isInTerm'>,
  ...options: readonly string[]
): string {
  const inputs = ['<submissions> --roster <list>', ...options].join(' ');
  return isInTerm
    ? `npx raft-lab class grade ${inputs} --lab ${labs.join(' ')}`
    : `npx raft-lab class regrade ${shellWord(path)} ${inputs} --out <folder>`;
}
