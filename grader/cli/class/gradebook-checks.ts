/** Makes each option of `class gradebook` take effect, or refuses it. These rules depend on values, unlike those of option-rules.ts. */
import type { Course } from '../../grade/course/course.ts';
import { UsageError } from '../command-line.ts';
import { type GradebookOptions, WORKSHEET } from './gradebook-options.ts';

/** Refuses options that do not fit together. */
export function checkOptions(options: GradebookOptions): void {
  refuseIdleOptions(options);
  const { to, out, student, into, outOf, replace, worksheet } = options;
  const isZip = to?.endsWith('-feedback') === true;
  if (isZip && out === undefined)
    throw new UsageError(`--to ${to} makes a zip file. Name it: --out <file>`);
  if (to === WORKSHEET && worksheet === undefined) {
    throw new UsageError(
      `--to ${to} needs the grading worksheet. Download it from the assignment, and add --worksheet <csv>`,
    );
  }
  if (isZip || student !== undefined || options.export !== undefined) return;
  const fillsWorksheet = worksheet !== undefined && (to ?? WORKSHEET) === WORKSHEET;
  const needsExport = fillsWorksheet ? into : (to ?? into ?? outOf ?? replace);
  if (needsExport === undefined) return;
  throw new UsageError(
    "An import needs the platform's own columns and entries. Export the gradebook there as CSV, and add --export <csv>",
  );
}

function refuseIdleOptions(options: GradebookOptions): void {
  const { to, student, audience, worksheet, submitted, export: exported } = options;
  const isZip = to?.endsWith('-feedback') === true;
  // Beside --student, --to can still name the platform of the file that has the entries.
  if (to !== undefined && student !== undefined && (isZip || !(exported ?? worksheet)))
    refuseIdle('--to', 'with --student, which writes a text');
  if (audience !== 'student' && !isZip)
    refuseIdle('--audience', 'without --to canvas-feedback or --to moodle-feedback');
  if (to === WORKSHEET && worksheet !== undefined && exported !== undefined)
    refuseIdle('--export', `with --to ${WORKSHEET}`);
  if (options.into !== undefined && worksheet !== undefined && exported === undefined)
    refuseIdle('--into', 'on a worksheet, which is one column');
  if (options.dateOrder !== undefined && !(submitted ?? worksheet))
    refuseIdle('--date-order', 'without --submitted or --worksheet');
  if (options.columns !== undefined && !(submitted ?? worksheet ?? exported))
    refuseIdle('--columns', 'without --submitted, --worksheet or --export');
}

/** Refuses `--encoding` if the command reads no list. The course file can name one. */
export function refuseIdleEncoding(options: GradebookOptions, course: Course | undefined): void {
  const { encoding, submitted, worksheet, corrections } = options;
  const list = submitted ?? worksheet ?? options.export ?? corrections ?? course?.corrections;
  if (encoding !== undefined && !list) refuseIdle('--encoding', 'without a list to read');
}

function refuseIdle(flag: string, situation: string): never {
  throw new UsageError(`${flag} has no effect ${situation}. Leave out ${flag}.`);
}
