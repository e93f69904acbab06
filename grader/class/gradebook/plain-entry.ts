/** The form in which the kit compares a platform's entry with its own grades. */
import { type DecimalMark, numbersIn } from '../lists/numbers.ts';

/** The worksheet's form of 0. Moodle 5.3 skips a real 0 (`process_import_grades`), and shows this number as 0.00. */
export const WORKSHEET_ZERO = 0.00001;

/** Returns an entry as it is stored and compared, such as `16` for `16,00`. */
export function plainEntry({
  text,
  mark,
}: {
  readonly text: string;
  readonly mark?: DecimalMark | null;
}): string {
  const [value, other] = numbersIn(text, mark);
  if (value === undefined || other !== undefined) return text;
  return value === WORKSHEET_ZERO ? '0' : `${value}`;
}
