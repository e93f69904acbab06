/** Tells the student's own lines from the definitions that `skeleton/Specify.tla` gives. */
import type { Place } from '../tla/error.ts';
import type { Answers } from './answers.ts';
import { MODULE_FILE } from './slips.ts';

const A_SERVER = "a server's record";
const NUMBERS = 'a finite set of numbers that is not empty';

/**
 * The given operators that have parameters. Each has a description of its arguments, for the error after a wrong call.
 */
export const GIVEN: ReadonlyMap<string, string> = new Map([
  ['Max', NUMBERS],
  ['Min', NUMBERS],
  ['BaseIndex', A_SERVER],
  ['LastIndex', A_SERVER],
  ['EntryAt', `${A_SERVER}, and an index from BaseIndex(s) + 1 to LastIndex(s)`],
  ['TermAt', `${A_SERVER}, and an index`],
  ['LastTerm', A_SERVER],
  ['Entries', `${A_SERVER}, and two indexes from BaseIndex(s) to LastIndex(s)`],
  ['Configuration', A_SERVER],
  ['BecomeFollower', A_SERVER],
  ['WholeLog', 'a member of Server'],
]);

/** True if a place is in the student's module, and outside the definitions of `GIVEN`. */
export function isOwnPlace(place: Place, { units }: Answers): boolean {
  if (place.file !== MODULE_FILE) return false;
  const unit = units.findLast(({ at }) => at.line <= place.line);
  return !(unit?.type === 'definition' && GIVEN.has(unit.name));
}
