/** Writes the accounts as a plain table. It is for the instructor, and no platform imports it. */
import { type CsvCell, csv } from '../formats/csv.ts';
import { PERSON_FIELDS } from '../formats/person.ts';
import { type Account, isAbsent, type LabAccount, totalOf } from './account.ts';
import { isDoubt } from './doubt.ts';

const NOT_GRADED = 'not graded';

/**
 * Returns a row for each student, with the points of each lab before and after the late penalty. The last two columns
 * have the possible points, and the points that count.
 */
export function writeTable(all: readonly Account[], ids: readonly string[]): string {
  const fields = PERSON_FIELDS.filter((field) => all.some(({ person }) => field in person));
  const heads = ids.flatMap((id) => [`${id} earned`, `${id} days late`, `${id} percent`, id]);
  // A lab whose grading does not know the student has empty cells, and is left out of the total.
  const isKnown = (lab: LabAccount): boolean =>
    lab.work !== null || isDoubt(lab.points) || !isAbsent([lab]);
  const cellsOf = (lab: LabAccount): readonly CsvCell[] => {
    if (isDoubt(lab.points)) return ['', '', '', NOT_GRADED];
    return isKnown(lab)
      ? [lab.grade?.earned ?? 0, lab.days, lab.percent, lab.points]
      : ['', '', '', ''];
  };
  const rows = all
    .filter(({ labs }) => labs.some(isKnown))
    .map(({ id, person, labs }) => {
      const { possible, points } = totalOf(labs.filter(isKnown));
      const known = fields.map((field) => person[field] ?? '');
      const counts = isDoubt(points) ? NOT_GRADED : points;
      return [id, ...known, ...labs.flatMap(cellsOf), possible, counts];
    });
  return csv([['submission', ...fields, ...heads, 'points', 'counts'], ...rows]);
}
