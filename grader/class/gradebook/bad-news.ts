/** Warns of each 0 and each lowered grade that goes into a gradebook. */
import { unplayable } from '../formats/test-result.ts';
import { printable } from '../intake/unreadable.ts';
import { numbersIn } from '../lists/numbers.ts';
import type { Account, AccountStep, LabAccount } from './account.ts';
import { isReplaced } from './marks.ts';
import type { Remarks } from './remarks.ts';

/** @param written - The student's labs whose points go into the file. */
export function warnOfZeros(
  { id }: Account,
  written: readonly LabAccount[],
  remarks: Remarks,
): void {
  const zeros = written.filter(({ points, possible }) => points === 0 && possible > 0);
  for (const reason of new Set(zeros.map(reasonOf))) {
    const labs = zeros.filter((lab) => reasonOf(lab) === reason).map((lab) => lab.id);
    remarks.warn(`0 points, because ${reason}`, [`${printable(id)} (lab ${labs.join(' + ')})`]);
  }
}

/** Says why a lab has 0 points, and what to check. */
function reasonOf({ steps, grade }: LabAccount): string {
  const has = (wanted: AccountStep['kind']): boolean => steps.some(({ kind }) => kind === wanted);
  if (has('missing')) return 'nothing was handed in. Check for a partner or an extension';
  if (has('unreadable')) return 'the upload cannot be read. Check its files in report.html';
  if (grade !== null && unplayable({ labs: [grade] }) !== null)
    return 'the code does not compile or load. Check its error in report.html';
  if (grade !== null && grade.earned > 0) return 'of late days. Check the time and the due date';
  return 'the code earns none. Check in report.html that the right files were graded';
}

/** A grade that goes into a cell of the platform's own file. */
interface NewEntry {
  readonly name: string;
  readonly before: string;
  readonly grade: number;
}

/**
 * Warns if a grade replaces a higher one, or a mark that may be better. Notes other replacements.
 *
 * @param place - The column, or the file.
 */
export function remarkOnReplaced(
  { name, before, grade }: NewEntry,
  place: string,
  remarks: Remarks,
): void {
  if (!isReplaced(before, grade)) return;
  const items = [`${printable(`${name} ${before}`)} → ${grade}`];
  const values = numbersIn(before);
  const check = 'To keep a correction, change its cell in the new file';
  if (values.length === 0)
    remarks.warn(`the import replaces marks in ${place} that are no numbers. ${check}`, items);
  else if (values.some((value) => value > grade))
    remarks.warn(`the import lowers grades in ${place}. ${check}`, items);
  else remarks.note(`Replaced in ${place}`, items);
}
