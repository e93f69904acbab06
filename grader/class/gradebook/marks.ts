/** The meaning of the text that a gradebook already has in the cell of a grade. */
import { numbersIn } from '../lists/numbers.ts';
import type { TableRow } from '../lists/table.ts';

/** The student is excused, or does not have the assignment. */
const EXEMPT =
  /^(ex|exc|excused|exempt(ed)?|excluded|n\/a|n\.\s?a\.|entschuldigt|befreit|(excus|exempt|dispens)ée?|(exent|isent)[oa])$/i;

/** Blackboard's words for an attempt without a grade. */
const UNGRADED = /^(needs (grad|mark)ing|in progress)(\s?\(\))?$/i;

/** Blackboard's status around a grade, as in `Needs Grading(12.50)`. No source confirms `Ready to Post`, but a release reads it. */
const WITH_STATUS = /^(?:needs (?:grad|mark)ing|in progress|ready to post)\s?\((.+)\)$/i;

/** Returns the text of a cell without the status of its grade; empty for a dash. */
export function markAt({ cells }: TableRow, column: number): string {
  return (cells[column] ?? '').replace(/^[-–—]+$/, '').replace(WITH_STATUS, '$1');
}

/** True for a mark that no grade replaces. */
export function isExempt(mark: string): boolean {
  return EXEMPT.test(mark);
}

/** True if a new grade replaces anything else: another number, a letter, or a mark such as `absent`. */
export function isReplaced(mark: string, grade: number): boolean {
  const [value, other] = numbersIn(mark);
  return mark !== '' && !UNGRADED.test(mark) && (value !== grade || other !== undefined);
}
