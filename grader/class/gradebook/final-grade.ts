/**
 * Puts a student's final grade into words, such as `Your grade: 16 of 20 points`. Every kind of feedback ends with it.
 */
import { counted } from '../../base/text/words.ts';
import { type Account, type LabAccount, totalOf } from './account.ts';
import { type BookCell, isExempt, isOpen, labsIn } from './cell.ts';
import { isDoubt } from './doubt.ts';

/** The title of a column that is an assignment of unknown name. */
export const UNNAMED_COLUMN = 'The assignment';

/** The feedback on extra credit that a student has left out. It stands in place of the lost points. */
export const NOTHING_LOST = 'Extra credit is optional, so you lose nothing.';

/** Follows a grade from which the platform deducts. */
export const BEFORE_PENALTY = ', before the late penalty';

/** Returns a line such as `Raft (lab 2A + 2B): 16 of 20 points`. */
export function cellLine(account: Account, cell: BookCell): string {
  return `${cell.column.title} (lab ${cell.column.labs.join(' + ')}): ${gradeText(account, cell)}`;
}

/** Returns the grade of a gradebook that has no columns of the instructor: the sum of the labs. */
export function totalLine(labs: readonly LabAccount[]): string {
  const isExtraCredit = labs.every((lab) => lab.isExtraCredit);
  return `Your grade: ${outcomeText({ ...totalOf(labs), isExtraCredit })}`;
}

export function outcomeText({
  points,
  possible,
  isExtraCredit,
}: Pick<LabAccount, 'points' | 'possible' | 'isExtraCredit'>): string {
  if (isDoubt(points)) return isExtraCredit ? 'extra credit, no grade yet' : 'no grade yet';
  return `${points} of ${counted(possible, 'point')}${isExtraCredit ? ' of extra credit' : ''}`;
}

/**
 * Returns the labs as the student may see them. It leaves out a lab from which the student is excused in all its
 * columns. A doubt about a cell hides the points of its labs.
 */
export function visibleLabs({ labs }: Account, cells: readonly BookCell[]): readonly LabAccount[] {
  return labs.flatMap((lab) => {
    const own = cells.filter(({ column }) => column.labs.includes(lab.id));
    if (own.length > 0 && own.every((cell) => cell.kind === 'kept' && isExempt(cell.entry)))
      return [];
    const { doubt = lab.points } = own.find((cell) => cell.kind === 'doubt') ?? {};
    return isDoubt(doubt) ? { ...lab, points: doubt, steps: [], grade: null, days: 0 } : lab;
  });
}

export function gradeText(account: Account, cell: BookCell): string {
  if (cell.kind === 'doubt' || isOpen(cell)) return 'no grade yet';
  if (cell.kind === 'kept') {
    if (isExempt(cell.entry)) return `excused (${cell.entry} in the gradebook)`;
    return cell.entry === '' ? 'no grade' : `${cell.entry}, as in the gradebook`;
  }
  const { points } = cell.column;
  const maximum = points ?? totalOf(labsIn(account, cell.column)).possible;
  const text = `${cell.grade} of ${counted(maximum, 'point')}`;
  if (cell.isBeforePenalty) return `${text}${BEFORE_PENALTY}`;
  return points === null ? `${text}, before the gradebook scales them` : text;
}
