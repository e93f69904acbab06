/**
 * Decides what happens to one cell of the platform's gradebook. It merges three values: the kit's earlier grade, its
 * present grade, and the platform's entry. The kit updates its own entry. Any other can be the instructor's, such as a 0
 * for copying. It stays, and is a doubt if the kit's grade has changed too.
 */
import { ClassError } from '../class-error.ts';
import { shownName } from '../intake/unreadable.ts';
import type { DecimalMark } from '../lists/numbers.ts';
import { inQuotes, type TableRow } from '../lists/table.ts';
import { type Account, isAbsent, type LabAccount, totalOf } from './account.ts';
import { type Doubt, isDoubt, STILL_OPEN } from './doubt.ts';
import {
  BYPASSED_PENALTY,
  DOUBLE_PENALTY,
  LOWERED_ENTRY,
  MISSING_PENALTY,
  type PenaltyRule,
  SKIPPED_GRADE,
} from './late/platform-penalty.ts';
import { plainEntry } from './plain-entry.ts';
import { scaledGrade } from './scale.ts';

/** A column of the gradebook, with its labs. */
export interface BookColumn {
  readonly title: string;
  readonly labs: readonly string[];
  /** The points for a full score. `null` if only the platform knows them. */
  readonly points: number | null;
  /** The platform's id for the column, if it has one. */
  readonly id?: string | null;
}

interface GradedCell {
  readonly grade: number;
  /** True if the platform deducts for late days from this grade. */
  readonly isBeforePenalty?: boolean;
}

type CellOutcome =
  | ({ readonly kind: 'new' } & GradedCell)
  /** The platform has this grade already. */
  | ({ readonly kind: 'equal' } & GradedCell)
  /**
   * The entry stays, or the cell stays empty. `grade` is the kit's own, if that has led to the decision. It is `null`
   * while the student can still hand in.
   */
  | { readonly kind: 'kept'; readonly entry: string; readonly grade?: number | null }
  | { readonly kind: 'doubt'; readonly doubt: Doubt; readonly grade?: undefined };

export type BookCell = { readonly column: BookColumn } & CellOutcome;

/** The kit's grade when a cell was last without a doubt. It is `null` while the student could still hand in. */
type EarlierGrade = number | null | undefined;

/** The author of an entry on the platform, as `merge.ts` determines it. */
export type EntryOrigin =
  /** The kit has written this entry, to the digit. */
  | { readonly kind: 'own' }
  /** `--replace` has given this entry to the kit. */
  | { readonly kind: 'replaced' }
  /** The file has an earlier state than `seen`. Either it is old, or somebody has undone a change. */
  | { readonly kind: 'earlier'; readonly seen: string }
  /** The file hides the entry. `entry` is the last one that the term knows. */
  | { readonly kind: 'hidden'; readonly entry: string; readonly grade: EarlierGrade }
  /** Somebody else has made the entry, or the cell is empty. The platform may have lowered `loweredFrom` to it. */
  | { readonly kind: 'other'; readonly grade: EarlierGrade; readonly loweredFrom?: number };

/** The state of a cell on the platform. */
export interface CellEntry {
  /** Empty without an entry. */
  readonly text: string;
  /** The decimal mark of the file. */
  readonly mark?: DecimalMark | null;
  /** True if `--replace` names the student. */
  readonly isReplaced?: boolean;
  /** True if the command has other columns too. `--replace` may then be meant for one of these. */
  readonly isOneOfSeveral?: boolean;
  /** True if Moodle has opened another attempt. Its worksheet no longer shows the grade of the earlier one. */
  readonly isReopened?: boolean;
  /** True if Moodle's worksheet cannot change the grade. */
  readonly isLocked?: boolean;
  /** True if the platform says that the student has handed something in. */
  readonly hasUpload?: boolean;
  /** A doubt about the row, which holds back each grade in it. */
  readonly doubt?: Doubt | undefined;
  /** A doubt about the file, which holds back a grade that would be written. */
  readonly obstacle?: Doubt | undefined;
  /** True if `keep` in the course file names the student and a lab of the column. */
  readonly isKept?: boolean;
  /** The time of grading in Moodle's worksheet, or of reopening. */
  readonly changedAt?: string | undefined;
  /** Absent if nothing is known about it. */
  readonly origin?: EntryOrigin;
  /** The relation of the present results to those behind the kit's last grade. */
  readonly lineage?: 'same' | 'successor' | 'unrelated';
  /** Set if the platform calls the upload late. */
  readonly penalty?: PenaltyRule;
}

/**
 * The treatment of a grade above the points of its column. `undecided` is for a platform that may refuse such a grade,
 * and `impossible` for Moodle's worksheet if the course allows one.
 */
export type ExcessRule = 'cap' | 'allow' | 'undecided' | 'impossible';

/**
 * @param account - `undefined` for a row whose student has no results.
 * @throws ClassError for a grade above the maximum, if the course does not say how to treat it.
 */
export function decideCell(
  account: Account | undefined,
  column: BookColumn,
  { entry, excess }: { readonly entry: CellEntry; readonly excess: ExcessRule },
): BookCell {
  const doubtful = (doubt: Doubt): BookCell => ({ column, ...waiting(doubt) });
  const awaitsGrade = UNGRADED.test(entry.text);
  const { origin = UNKNOWN_ORIGIN } = entry;
  const shown = origin.kind === 'hidden' ? origin.entry : entry.text;
  const text = awaitsGrade ? '' : shown;
  const labs = labsIn(account, column);
  const { points, possible } = totalOf(labs);
  const canHandIn = points === STILL_OPEN;
  const hasNothing = isAbsent(labs) && (canHandIn || !isDoubt(points));
  const kept = { column, kind: 'kept', entry: text, grade: canHandIn ? null : 0 } as const;
  if (isExempt(text) && origin.kind === 'earlier' && !entry.isKept)
    return { column, ...doubtEarlier(text, origin) };
  if (isExempt(text) || entry.isKept) return { column, kind: 'kept', entry: text };
  // A student without an upload keeps an entry by hand.
  const lacksGrade = hasNothing || canHandIn || (isAbsent(labs) && isUnprovenZero(points));
  if (lacksGrade && origin.kind === 'earlier') return { column, ...doubtEarlier(text, origin) };
  if (lacksGrade && text !== '' && ['other', 'hidden'].includes(origin.kind)) return kept;
  if (isDoubt(points) && !canHandIn)
    return doubtful({ ...points, lab: labs.find((lab) => lab.points === points)?.id ?? '' });
  if (entry.doubt !== undefined) return doubtful(entry.doubt);
  if (hasNothing && (awaitsGrade || entry.hasUpload)) return doubtful(NOT_GRADED);
  if (isDoubt(points) || (hasNothing && labs.every(({ work }) => work === null))) {
    // No import can empty a cell.
    if (Number(text) !== 0) return doubtful({ ...WITHDRAWN_GRADE, detail: `${text} there` });
    return canHandIn ? kept : { column, kind: 'kept', entry: text };
  }

  const maximum = column.points ?? possible;
  const scaled = scaledGrade({ points, possible }, maximum);
  const grade = excess === 'cap' ? Math.min(scaled, maximum) : scaled;
  const isSettled = labs.some((lab) => lab.isSettled);
  const outcome = mergeGrade({ grade, hasNothing, isSettled }, { ...entry, text });
  const isBeforePenalty = entry.penalty?.by === 'platform';
  if (outcome.kind === 'equal') return { column, ...outcome, isBeforePenalty };
  if (outcome.kind === 'kept') return { column, ...outcome };
  if (grade > maximum && excess === 'undecided') {
    throw new ClassError(
      `${shownName(account?.id ?? '')} has ${grade} of ${maximum} points in ${inQuotes(column.title)}, and the platform may refuse a grade above the maximum; add "aboveMaximum: cap" to the course file, or "aboveMaximum: allow" if your platform is set to take such grades`,
    );
  }
  if (grade > maximum && excess === 'impossible')
    return doubtful({ ...ABOVE_MAXIMUM, detail: `${grade} of ${maximum}` });
  if (entry.isLocked) return doubtful(LOCKED);
  if (outcome.kind === 'doubt') return { column, ...outcome };
  if (isBeforePenalty && entry.penalty.platform === 'moodle' && !entry.penalty.isWorksheet)
    return doubtful(BYPASSED_PENALTY);
  if (entry.obstacle !== undefined && !entry.isReplaced) return doubtful(entry.obstacle);
  return { column, ...outcome, isBeforePenalty };
}

function isUnprovenZero(points: number | Doubt): boolean {
  return isDoubt(points) && points.isUnprovenZero === true;
}

const UNKNOWN_ORIGIN: EntryOrigin = { kind: 'other', grade: undefined };

function waiting(doubt: Doubt): CellOutcome {
  return { kind: 'doubt', doubt };
}

/** The kit's present grade for a cell. */
interface PresentGrade {
  readonly grade: number;
  /** True for the 0 of a student without an upload. */
  readonly hasNothing: boolean;
  /** True if a correction sets the points. */
  readonly isSettled: boolean;
}

function mergeGrade(present: PresentGrade, entry: CellEntry): CellOutcome {
  const { grade, hasNothing } = present;
  const { text, origin = UNKNOWN_ORIGIN, lineage = 'same', penalty } = entry;
  const written: CellOutcome = { kind: 'new', grade };
  if (origin.kind === 'earlier') {
    // Whether the file is old or somebody has deleted the entry, this grade is right.
    return text === '' && origin.seen === `${grade}` ? written : doubtEarlier(text, origin);
  }
  const isUndisputed = 'grade' in origin && origin.grade === grade;
  const isReplaced = entry.isReplaced && !(isUndisputed && entry.isOneOfSeveral);
  const disputed = (cause: string, there = `${text} there`): CellOutcome =>
    waiting({ cause, remedy: '', isAboutEntry: true, detail: `${there}, ${grade} here` });
  if (origin.kind === 'hidden') {
    if (isReplaced) return written;
    if (!isUndisputed) return disputed(HIDDEN_ENTRY, text === '' ? 'hidden' : `last ${text} there`);
    return text === `${grade}` ? { kind: 'equal', grade } : { kind: 'kept', entry: text, grade };
  }
  if (plainEntry(entry) === `${grade}`) {
    const doubt = doubtAboutEqual(present, entry);
    return doubt === null ? { kind: 'equal', grade } : waiting(doubt);
  }
  if (text === '' || isReplaced) return written;
  if (origin.kind !== 'other') {
    if (lineage === 'unrelated')
      return disputed('The entry is from other results, which these do not continue.');
    if (hasNothing && lineage !== 'same')
      return disputed('The entry is for an upload that the results no longer have.');
    return written;
  }

  const { loweredFrom } = origin;
  const there =
    loweredFrom === undefined ? `${text} there` : `${text} there, ${loweredFrom} imported`;
  const mayBeLowered = loweredFrom !== undefined && penalty !== undefined && !penalty.isOff;
  if (mayBeLowered && penalty.by === 'kit') return waiting({ ...DOUBLE_PENALTY, detail: there });
  if (isUndisputed) return { kind: 'kept', entry: text, grade };
  return disputed(mayBeLowered ? LOWERED_ENTRY : 'The gradebook has another entry.', there);
}

/** Doubts an entry that equals the grade, if the platform should have lowered it. */
function doubtAboutEqual(
  { grade, isSettled }: PresentGrade,
  { origin = UNKNOWN_ORIGIN, penalty }: CellEntry,
): Doubt | null {
  // A worksheet has the grades before the penalty, and no penalty lowers a 0.
  if (penalty === undefined || penalty.isWorksheet || grade === 0) return null;
  if (origin.kind === 'own') return penalty.by === 'platform' ? MISSING_PENALTY : null;
  if (origin.kind !== 'other' || origin.loweredFrom === undefined) return null;
  if (penalty.by === 'kit') return penalty.isOff ? null : DOUBLE_PENALTY;
  // The platform of a course without a late policy may deduct too.
  if (penalty.by === 'nobody' && (isSettled || penalty.isOff)) return null;
  if (penalty.platform === 'canvas') return SKIPPED_GRADE;
  return penalty.by === 'platform' ? BYPASSED_PENALTY : null;
}

function doubtEarlier(text: string, { seen }: { readonly seen: string }): CellOutcome {
  return waiting({
    cause:
      'The file lacks an entry that the term has seen. Either the file is old, or somebody has undone a change.',
    remedy: 'If it is old, download it again.',
    isAboutEntry: true,
    detail: `${text || 'nothing'} there, ${seen || 'nothing'} before`,
  });
}

const HIDDEN_ENTRY =
  "Moodle has opened another attempt, so the worksheet hides the entry. The student's grading page shows it.";

const WITHDRAWN_GRADE = {
  cause: "The entry is the kit's, but the student has no grade any more.",
  remedy: 'Delete the entry on the platform, or add the student to "keep" in the course file.',
};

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

/** True for a cell that stays empty, because the student can still hand in. */
export function isOpen(cell: BookCell): boolean {
  return cell.kind === 'kept' && cell.entry === '' && cell.grade === null;
}

export function labsIn(account: Account | undefined, { labs }: BookColumn): readonly LabAccount[] {
  return account?.labs.filter(({ id }) => labs.includes(id)) ?? [];
}

/** The student is excused, or does not have the assignment. */
const EXEMPT =
  /^(ex|exc|excused|exempt(ed)?|excluded|n\/a|n\.\s?a\.|entschuldigt|befreit|(excus|exempt|dispens)ée?|(exent|isent)[oa])$/i;

/** Blackboard's words for an attempt without a grade. */
const UNGRADED = /^(needs (grad|mark)ing|in progress)(\s?\(\))?$/i;

/** Blackboard's status around a grade, as in `Needs Grading(12.50)`. */
const WITH_STATUS = /^(?:needs (?:grad|mark)ing|in progress)\s?\((.+)\)$/i;

/** Returns the text of a cell without the status of its grade; empty for a dash. */
export function entryAt({ cells }: TableRow, column: number): string {
  return (cells[column] ?? '').replace(/^[-–—]+$/, '').replace(WITH_STATUS, '$1');
}

/** True for an entry that excuses the student. No grade replaces it. */
export function isExempt(entry: string): boolean {
  return EXEMPT.test(entry);
}
