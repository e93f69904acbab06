/**
 * Puts a student's final grade into words, such as `Your grade: 16 of 20 points`. Every kind of feedback ends with it.
 */
import { counted } from '../../run/report/words.ts';
import { type Account, type LabAccount, scaledPoints, totalOf } from './account.ts';
import { isExempt } from './marks.ts';

/** A column of the gradebook with its labs. */
export interface ScaledColumn {
  readonly title: string;
  readonly labs: readonly string[];
  /** `null` if only the platform knows the points for a full score. */
  readonly points: number | null;
  /** Set if the column takes no more than its points. */
  readonly isCapped?: true;
  /** The entry that the student already has in the platform's gradebook, such as `EX`, if no grade replaces it. */
  readonly kept?: string | undefined;
}

/** The title of a column that is an assignment of unknown name. */
export const UNNAMED_COLUMN = 'The assignment';

/** The feedback on extra credit that a student has left out. It stands in place of the lost points. */
export const NOTHING_LOST = 'Extra credit is optional, so you lose nothing.';

/** Returns a line such as `Raft (lab 2A + 2B): 16 of 20 points`. */
export function columnLine(account: Account, column: ScaledColumn): string {
  return `${column.title} (lab ${column.labs.join(' + ')}): ${gradeText(account, column)}`;
}

/** Returns the grade of a gradebook that has no columns of the instructor: the sum of the labs. */
export function totalLine(labs: readonly LabAccount[]): string {
  const isExtraCredit = labs.every((lab) => lab.isExtraCredit);
  return `Your grade: ${outcomeText({ ...totalOf(labs), isExtraCredit })}`;
}

interface PointsEarned extends Pick<LabAccount, 'points' | 'possible'> {
  readonly isExtraCredit?: boolean;
}

export function outcomeText({ points, possible, isExtraCredit }: PointsEarned): string {
  if (points === null) return isExtraCredit ? 'extra credit, no grade yet' : 'no grade yet';
  return `${points} of ${counted(possible, 'point')}${isExtraCredit ? ' of extra credit' : ''}`;
}

/** Leaves out each lab from which the student is excused, by a mark such as `EX` in all its columns. */
export function withoutExcused(account: Account, columns: readonly ScaledColumn[]): Account {
  const isExcused = ({ id }: LabAccount): boolean => {
    const own = columns.filter(({ labs }) => labs.includes(id));
    return own.length > 0 && own.every(({ kept = '' }) => isExempt(kept));
  };
  return { ...account, labs: account.labs.filter((lab) => !isExcused(lab)) };
}

function gradeText(account: Account, { labs, points, kept, isCapped }: ScaledColumn): string {
  if (kept !== undefined)
    return isExempt(kept) ? `excused (${kept} in the gradebook)` : `${kept}, as in the gradebook`;
  const scale = points ?? totalOf(account.labs.filter(({ id }) => labs.includes(id))).possible;
  const grade = scaledPoints(account, { labs, points: scale });
  if (grade === null) return 'no grade';
  const text = `${isCapped ? Math.min(grade, scale) : grade} of ${counted(scale, 'point')}`;
  return points === null ? `${text}, before the gradebook scales them` : text;
}
