/**
 * Interprets the "mark" in a cell of a platform's gradebook: the text that it has before the kit fills it, such as
 * `12.5`, `B+` or `EX`.
 */
import { numbersIn } from '../lists/numbers.ts';
import type { TableRow } from '../lists/table.ts';

/** The student is excused, or does not have the assignment. */
const EXEMPT =
  /^(ex|exc|excused|exempt(ed)?|excluded|n\/a|n\.\s?a\.|entschuldigt|befreit|(excus|exempt|dispens)ée?|(exent|isent)[oa])$/i;

/** Blackboard's words for an attempt without a grade. */
const UNGRADED = /^(needs (grad|mark)ing|in progress)(\s?\(\))?$/i;

/**
 * Blackboard's status around a grade, as in `Needs Grading(12.50)`. We found no source for `Ready to Post`. It stays
 * because a release of the kit has accepted it.
 */
const WITH_STATUS = /^(?:needs (?:grad|mark)ing|in progress|ready to post)\s?\((.+)\)$/i;

/** Returns the text of a cell without the status of its grade; empty for a dash. */
export function markAt({ cells }: TableRow, column: number): string {
  return (cells[column] ?? '').replace(/^[-–—]+$/, '').replace(WITH_STATUS, '$1');
}

/** True for a mark that excuses the student. No grade replaces it. */
export function isExempt(mark: string): boolean {
  return EXEMPT.test(mark);
}

/** True if writing the grade loses an entry: another number, a letter, or a mark such as `absent`. */
export function isReplaced(mark: string, grade: number): boolean {
  const [value, other] = numbersIn(mark);
  return mark !== '' && !UNGRADED.test(mark) && (value !== grade || other !== undefined);
}
