/**
 * Decides what happens to one cell of the platform's gradebook. An import only fills empty cells, because any entry can
 * be the instructor's own, such as a 0 for copying.
 */
import { ClassError } from '../class-error.ts';
import { printable } from '../intake/unreadable.ts';
import { type DecimalMark, numbersIn } from '../lists/numbers.ts';
import { inQuotes, type TableRow } from '../lists/table.ts';
import { type Account, isAbsent, type LabAccount, totalOf } from './account.ts';
import { type Doubt, isDoubt } from './doubt.ts';

/** A column of the gradebook, with its labs. */
export interface BookColumn {
  readonly title: string;
  readonly labs: readonly string[];
  /** The points for a full score. `null` if only the platform knows them. */
  readonly points: number | null;
}

export type BookCell = { readonly column: BookColumn } & (
  | { readonly kind: 'new'; readonly grade: number }
  /** The platform has this grade already. */
  | { readonly kind: 'equal'; readonly grade: number }
  /** The student is exempt, or has handed in nothing. `entry` is empty if the results do not know the student. */
  | { readonly kind: 'kept'; readonly entry: string }
  | { readonly kind: 'doubt'; readonly doubt: Doubt }
);

/** The state of a cell on the platform. */
export interface CellEntry {
  /** Empty without an entry. */
  readonly text: string;
  /** The decimal mark of the file. */
  readonly mark?: DecimalMark | null;
  /** True if `--replace` names the student. */
  readonly isReplaced?: boolean;
  /** True if Moodle's worksheet cannot change the grade. */
  readonly isLocked?: boolean;
  /** True if the platform says that the student has handed something in. */
  readonly hasUpload?: boolean;
  /** A doubt about the row, which holds back each grade in it. */
  readonly doubt?: Doubt | undefined;
}

/**
 * The treatment of a grade above the points of its column. `undecided` is for a platform that may refuse such a grade,
 * and `impossible` for Moodle's worksheet if the course allows one.
 */
export type ExcessRule = 'cap' | 'allow' | 'undecided' | 'impossible';

/** The cause of the doubt that `--replace` settles. */
export const OTHER_ENTRY = 'The gradebook has another entry.';

/**
 * @param account - `undefined` for a row whose student has no results.
 * @throws ClassError for a grade above the maximum, if the course does not say how to treat it.
 */
export function decideCell(
  account: Account | undefined,
  column: BookColumn,
  { entry, excess }: { readonly entry: CellEntry; readonly excess: ExcessRule },
): BookCell {
  const doubtful = (doubt: Doubt): BookCell => ({ column, kind: 'doubt', doubt });
  const awaitsGrade = UNGRADED.test(entry.text);
  const text = awaitsGrade ? '' : entry.text;
  const labs = labsIn(account, column);
  const { points, possible } = totalOf(labs);
  const hasNothing = isAbsent(labs) && !isDoubt(points);
  if (isExempt(text) || (hasNothing && text !== '')) return { column, kind: 'kept', entry: text };
  if (isDoubt(points))
    return doubtful({ ...points, lab: labs.find((lab) => lab.points === points)?.id ?? '' });
  if (entry.doubt !== undefined) return doubtful(entry.doubt);
  if (hasNothing && (awaitsGrade || entry.hasUpload)) return doubtful(NOT_GRADED);
  const isUnknown = hasNothing && labs.every(({ work }) => work === null);
  if (isUnknown) return { column, kind: 'kept', entry: '' };

  const maximum = column.points ?? possible;
  // `|| 1` avoids a division by zero if the labs are worth no points.
  const scaled = Math.round((100 * maximum * points) / (possible || 1)) / 100;
  const grade = excess === 'cap' ? Math.min(scaled, maximum) : scaled;
  const [value, other] = numbersIn(text, entry.mark);
  if (value === grade && other === undefined) return { column, kind: 'equal', grade };
  if (grade > maximum && excess === 'undecided') {
    throw new ClassError(
      `${printable(account?.id ?? '')} has ${grade} of ${maximum} points in ${inQuotes(column.title)}, and the platform may refuse a grade above the maximum; add "aboveMaximum: cap" to the course file, or "aboveMaximum: allow" if your platform is set to take such grades`,
    );
  }
  if (grade > maximum && excess === 'impossible')
    return doubtful({ ...ABOVE_MAXIMUM, detail: `${grade} of ${maximum}` });
  if (entry.isLocked) return doubtful(LOCKED);
  if (text === '' || entry.isReplaced) return { column, kind: 'new', grade };
  const isReachable = value !== undefined && (excess !== 'cap' || value <= maximum);
  const rows = isReachable ? correctionsFor(labs, (value * possible) / maximum - points) : [];
  return doubtful({
    cause: OTHER_ENTRY,
    remedy: 'To keep an entry, add that correction. To import the new grades, add',
    detail: `${text} there, ${grade} here${rows.length > 0 ? `; keep it with ${rows.join(' and ')}` : ''}`,
  });
}

/** Returns the corrections, such as `2A,=80`, that change the sum of some labs. No lab can fall below 0. */
function correctionsFor(labs: readonly LabAccount[], change: number): readonly string[] {
  const rows: string[] = [];
  let rest = change;
  for (const lab of labs) {
    const points = Number(lab.points);
    const set = Math.max(0, Number((points + rest).toFixed(2)));
    if (set !== points) rows.push(`${lab.id},=${set}`);
    rest = Math.min(0, points + rest);
  }
  return rows;
}

const USE_EXPORT = "Import these grades into Moodle's gradebook, with --export <csv>.";

const ABOVE_MAXIMUM = {
  cause: 'A worksheet takes no grade above the maximum.',
  remedy: USE_EXPORT,
};

const LOCKED = {
  cause: 'The worksheet says that the grade cannot be changed.',
  remedy: USE_EXPORT,
};

const NOT_GRADED = {
  cause: 'The platform has an upload that the results lack.',
  remedy: 'Download the submissions again, and run class regrade with them.',
};

export function labsIn(account: Account | undefined, { labs }: BookColumn): readonly LabAccount[] {
  return account?.labs.filter(({ id }) => labs.includes(id)) ?? [];
}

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
export function entryAt({ cells }: TableRow, column: number): string {
  return (cells[column] ?? '').replace(/^[-–—]+$/, '').replace(WITH_STATUS, '$1');
}

/** True for an entry that excuses the student. No grade replaces it. */
export function isExempt(entry: string): boolean {
  return EXEMPT.test(entry);
}
