/**
 * Gradebooks of a class as CSV, with a row for each submission and columns for each lab.
 *
 * If a submission's authors are unknown, its name must be the student's login name.
 */
import type { LabGrade } from '../../run/points.ts';
import { lossLines } from '../../run/report/losses.ts';
import type { Person } from './person.ts';
import { labOf, type Results, ResultsError } from './results.ts';
import { type FormatContext, testResultsOfLab } from './test-result.ts';
import { withoutEscapes } from './text.ts';

/**
 * Returns a file for Canvas's "Import Grades": five columns about the student, then the labs. The second row has the
 * possible points.
 */
export function canvas(
  all: readonly Results[],
  { people }: Pick<FormatContext, 'people'> = {},
): string {
  const labs = labsOf(all);
  return csv([
    ['Student', 'ID', 'SIS User ID', 'SIS Login ID', 'Section', ...labs.map(columnOf)],
    ['Points Possible', '', '', '', '', ...labs.map(({ points }) => points)],
    ...all.flatMap((results) => {
      const { submission } = results;
      const scores = labs.map(({ id }) => labOf(results, id)?.earned ?? '');
      return peopleOf(submission, people).map(({ name = submission, ...ids }) => {
        const { canvas: canvasId = '', student = '', login = '' } = ids;
        const section = '';
        return [name, canvasId, student, login, section, ...scores];
      });
    }),
  ]);
}

/**
 * Returns a file for Moodle's "Import from CSV": the user, then a grade and feedback for each lab. The import asks for
 * each column's meaning.
 */
export function moodle(all: readonly Results[], context: FormatContext): string {
  const labs = labsOf(all);
  return csv([
    ['Username', ...labs.flatMap((lab) => [columnOf(lab), `${columnOf(lab)} (Feedback)`])],
    ...all.flatMap((results) => {
      const { submission } = results;
      const grades = labs.flatMap(({ id }) => {
        const lab = labOf(results, id);
        return lab === undefined ? ['', ''] : [lab.earned, feedbackOf(lab, submission, context)];
      });
      return peopleOf(submission, context.people).map(({ login = submission }) => [
        login,
        ...grades,
      ]);
    }),
  ]);
}

/** Returns the people behind a submission. If nobody is known, the name of the submission counts as a login name. */
function peopleOf(submission: string, people: FormatContext['people']): readonly Person[] {
  const known = (people?.get(submission) ?? []).filter((one) => Object.keys(one).length > 0);
  return known.length === 0 ? [{ login: submission }] : known;
}

/** `verbatim` is a text of the staff that a platform imports again, so it must not change. */
export type CsvCell = string | number | { readonly verbatim: string };

/**
 * Formats rows as CSV (RFC 4180), without terminal escapes. Prefixes an apostrophe to any cell that a spreadsheet would
 * read as a formula.
 */
export function csv(rows: ReadonlyArray<readonly CsvCell[]>): string {
  return rows.map((row) => `${row.map(cell).join(',')}\r\n`).join('');
}

function cell(value: CsvCell): string {
  if (typeof value === 'number') return `${value}`;
  const text = typeof value === 'string' ? withoutFormula(value) : value.verbatim;
  return /[",\r\n]/.test(text) ? `"${text.replaceAll('"', '""')}"` : text;
}

function withoutFormula(text: string): string {
  // The split keeps each carriage return, which `withoutEscapes` would remove or replace.
  const plain = text.split('\r').map(withoutEscapes).join('\r');
  // A dash alone is no formula. Moodle's worksheet has it in place of a missing time.
  return plain !== '-' && FORMULA.test(plain) ? `'${plain}` : plain;
}

/**
 * The start of a text that a spreadsheet may run as a formula, such as `=A1` or `@SUM(A1)`: a sign, a tab or a line
 * break. Spreadsheets skip spaces before a sign, and some accept the full-width forms of `=`, `+`, `-` and `@`.
 */
const FORMULA = /^[\s\0]*[=+\-@|%\uFF1D\uFF0B\uFF0D\uFF20]|^[\t\r\n]/;

/** Returns every lab in which anybody was graded, sorted by id. */
function labsOf(all: readonly Results[]): readonly LabGrade[] {
  const labs = new Map<string, LabGrade>();
  const seen = new Set<string>();
  for (const { submission, labs: graded } of all) {
    if (seen.has(submission)) throw new ResultsError(`there are two results for ${submission}`);
    seen.add(submission);
    for (const lab of graded) {
      const known = labs.get(lab.id);
      if (known !== undefined && known.points !== lab.points) {
        const points = `${known.points} points and ${lab.points}`;
        throw new ResultsError(`lab ${lab.id} is worth ${points}; grade everybody with one kit`);
      }
      labs.set(lab.id, lab);
    }
  }
  return [...labs.values()].sort((one, other) => one.id.localeCompare(other.id, 'en'));
}

function columnOf({ id, title }: LabGrade): string {
  return `Lab ${id} ${title}`;
}

/**
 * Returns the text of a lab's feedback cell. Each of these gets a line: the note to the student, each loss of points,
 * each failure, the number of scenarios that were not judged, and the closing lines with the grade.
 */
function feedbackOf(lab: LabGrade, submission: string, context: FormatContext): string {
  const tests = testResultsOfLab(lab, context);
  const failed = tests.filter(({ status }) => status === 'failed');
  const unjudged = tests.filter(({ status }) => status === 'not judged').length;
  const lines = failed.map(({ scenario, reason, replay }) => {
    // The points of all hidden tests together would read like the lab's grade.
    const isSumOfHiddenTests = scenario.id === lab.id;
    const points = isSumOfHiddenTests ? '' : ` ${scenario.earned}/${scenario.points}`;
    return `${scenario.id} ${scenario.name}${points}: ${reason} ${replay ?? ''}`;
  });
  const note = context.notes?.get(submission) ?? '';
  const closing = context.closings?.get(submission)?.get(lab.id) ?? [];
  return [
    note,
    ...lossLines(lab),
    ...lines,
    unjudged === 0 ? '' : `${unjudged} not judged`,
    ...closing,
  ]
    .filter((line) => line !== '')
    .join('\n');
}
