/**
 * Decides what happens to one cell of the platform's gradebook. It merges three values: the kit's earlier grade, its
 * present grade, and the platform's entry. The kit updates its own entry. Any other can be the instructor's, such as a 0
 * for copying. It stays, and is a doubt if the kit's grade has changed too.
 */
import { ClassError } from '../class-error.ts';
import { shownName } from '../intake/unreadable.ts';
import { type DecimalMark, numbersIn } from '../lists/numbers.ts';
import { inQuotes, type TableRow } from '../lists/table.ts';
import { type Account, isAbsent, type LabAccount, totalOf } from './account.ts';
import { type Doubt, isDoubt, STILL_OPEN } from './doubt.ts';
import {
  BYPASSED_PENALTY,
  DOUBLE_PENALTY,
  isLoweredByPlatform,
  MISSING_PENALTY,
  type PenaltyRule,
  SKIPPED_GRADE,
} from './late/platform-penalty.ts';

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
  /** The platform has this grade already. `lowered` is its entry after the platform's penalty. */
  | ({ readonly kind: 'equal'; readonly lowered?: string } & GradedCell)
  /**
   * The entry stays, or the cell stays empty. `grade` is the kit's own, if that has led to the decision. It is `null`
   * while the student can still hand in.
   */
  | { readonly kind: 'kept'; readonly entry: string; readonly grade?: number | null }
  | { readonly kind: 'doubt'; readonly doubt: Doubt; readonly grade?: undefined };

export type BookCell = { readonly column: BookColumn } & CellOutcome;

/** The author of an entry on the platform, as `merge.ts` determines it. */
export type EntryOrigin =
  /** The kit has written `grade`, and no later one that may have been imported. The platform can have lowered it. */
  | { readonly kind: 'own'; readonly grade: number; readonly isLowered: boolean }
  /** `--replace` has given this entry to the kit. */
  | { readonly kind: 'replaced' }
  /** The kit has written another grade since. Either that file was not imported, or somebody has restored the entry. */
  | { readonly kind: 'earlier' }
  /** The kit has deducted for late days in `grade`, and the entry is lower still. */
  | { readonly kind: 'doubled'; readonly grade: number }
  /** The export is older than one that had another entry. */
  | { readonly kind: 'stale' }
  /** Somebody else has made the entry, or the cell is empty. `grade` is the kit's last grade, if it has had one. */
  | { readonly kind: 'other'; readonly grade: number | null | undefined };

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
  readonly obstacle?: CellObstacle | undefined;
  /** True if `keep` in the course file names the student and a lab of the column. */
  readonly isKept?: boolean;
  /** The time of grading in Moodle's worksheet. */
  readonly gradedAt?: string | undefined;
  /** Absent if nothing is known about it. */
  readonly origin?: EntryOrigin;
  /** The relation of the present results to those behind the kit's last grade. */
  readonly lineage?: 'same' | 'successor' | 'unrelated';
  /** Set if the platform calls the upload late. */
  readonly penalty?: PenaltyRule & { readonly platform: string; readonly isWorksheet: boolean };
}

/**
 * The treatment of a grade above the points of its column. `undecided` is for a platform that may refuse such a grade,
 * and `impossible` for Moodle's worksheet if the course allows one.
 */
export type ExcessRule = 'cap' | 'allow' | 'undecided' | 'impossible';

/** The remedy of the doubts that `keep` or `--replace` settles. The report adds the students to it. */
export const KEEP_OR_REPLACE = 'Keep the entry, or replace it.';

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
  const text = awaitsGrade ? '' : entry.text;
  const { origin = UNKNOWN_ORIGIN } = entry;
  const labs = labsIn(account, column);
  const { points, possible } = totalOf(labs);
  const canHandIn = points === STILL_OPEN;
  const hasNothing = isAbsent(labs) && (canHandIn || !isDoubt(points));
  const kept = { column, kind: 'kept', entry: text, grade: canHandIn ? null : 0 } as const;
  if (isExempt(text) || entry.isKept) return { column, kind: 'kept', entry: text };
  if (origin.kind === 'stale') return doubtful(STALE_EXPORT);
  if ((hasNothing || canHandIn) && text !== '' && origin.kind === 'other') return kept;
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
  // `|| 1` avoids a division by zero if the labs are worth no points.
  const scaled = Math.round((100 * maximum * points) / (possible || 1)) / 100;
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
  const { obstacle, isReplaced } = entry;
  if (obstacle !== undefined && obstacle.harmlessGrade !== grade && !isReplaced)
    return doubtful(obstacle);
  return { column, ...outcome, isBeforePenalty };
}

/** A doubt about writing into a cell. */
export interface CellObstacle extends Doubt {
  /** The one grade that overrides nothing, because the platform has it already. */
  readonly harmlessGrade?: number | undefined;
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
  const { text, origin = UNKNOWN_ORIGIN, lineage = 'same' } = entry;
  const [value, other] = numbersIn(text, entry.mark);
  if (origin.kind === 'own' && origin.isLowered && origin.grade === grade)
    return { kind: 'equal', grade, lowered: text };
  if (value === grade && other === undefined) {
    const doubt = doubtAboutEqual(present, entry);
    return doubt === null ? { kind: 'equal', grade } : waiting(doubt);
  }
  const isUndisputed = origin.kind === 'other' && origin.grade === grade;
  const isReplaced = entry.isReplaced && !(isUndisputed && entry.isOneOfSeveral);
  if (text === '' || isReplaced) return { kind: 'new', grade };

  const detail = `${text} there, ${grade} here`;
  const disputed = (cause: string): CellOutcome =>
    waiting({ cause, remedy: KEEP_OR_REPLACE, detail });
  switch (origin.kind) {
    case 'own':
    case 'replaced':
      if (lineage === 'unrelated')
        return disputed('The entry is from other results, which these do not continue.');
      if (hasNothing && lineage !== 'same')
        return disputed('The entry is for an upload that the results no longer have.');
      return { kind: 'new', grade };
    case 'earlier':
      return disputed(
        'The gradebook has an earlier entry. Either the last file was not imported, or somebody has restored that entry.',
      );
    case 'doubled':
      return waiting({ ...DOUBLE_PENALTY, detail: `${text} there, ${origin.grade} imported` });
    default:
      return isUndisputed
        ? { kind: 'kept', entry: text, grade }
        : disputed('The gradebook has another entry.');
  }
}

/** Doubts an entry that equals the grade, if the platform should have lowered it. */
function doubtAboutEqual(
  { grade, isSettled }: PresentGrade,
  { origin = UNKNOWN_ORIGIN, penalty }: CellEntry,
): Doubt | null {
  // A worksheet has the grades before the penalty, and no penalty lowers a 0.
  if (penalty === undefined || penalty.isWorksheet || grade === 0) return null;
  if (origin.kind === 'doubled') return DOUBLE_PENALTY;
  if (origin.kind === 'own' && origin.isLowered)
    return penalty.platform === 'canvas' ? SKIPPED_GRADE : BYPASSED_PENALTY;
  if (origin.kind === 'own' && penalty.by === 'platform') return MISSING_PENALTY;
  // The platform of a course without a late policy may deduct too.
  const earlier = origin.kind === 'other' ? (origin.grade ?? grade) : grade;
  const mayDeduct = penalty.by !== 'kit' && penalty.platform === 'canvas' && !isSettled;
  return mayDeduct && isLoweredByPlatform(earlier, `${grade}`, penalty) ? SKIPPED_GRADE : null;
}

const STALE_EXPORT = {
  cause: 'The file is older than an export that the term has seen, which had another entry.',
  remedy: 'Download it from the platform again.',
};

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
