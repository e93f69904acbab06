/**
 * Chooses the labs that `class gradebook` returns, and their columns.
 *
 * The gradebook on a platform may have a column such as "Raft 1", worth 20 points, for labs 2A and 2B. The course file
 * or `--into` names such columns and their labs, and `--out-of` gives their points.
 */
import type { Account } from '../../class/gradebook/account.ts';
import type { BookColumn } from '../../class/gradebook/cell.ts';
import type { AssignmentSheet } from '../../class/gradebook/fill-worksheet.ts';
import { UNNAMED_COLUMN } from '../../class/gradebook/final-grade.ts';
import type { GradedClass } from '../../class/gradebook/grading.ts';
import type { TargetChoice, WantedColumn } from '../../class/gradebook/targets.ts';
import { defined } from '../../class/intake/people.ts';
import { numbersIn } from '../../class/lists/numbers.ts';
import type { Course } from '../../grade/course/course.ts';
import { UsageError } from '../command-line.ts';
import type { GradebookOptions } from './gradebook-options.ts';

export interface ReturnedLabs extends TargetChoice {
  /** The labs of `--lab`, of the worksheet's assignment, or of all results. `selected` adds their extra credit. */
  readonly named: readonly string[];
  /** The gradings whose groups and participant numbers count. These differ between assignments. */
  readonly gradings: readonly GradedClass[];
}

export interface LabSources {
  readonly gradings: readonly GradedClass[];
  readonly course: Course | null;
  /** The worksheet that gets the grades, if there is one. */
  readonly assignment: AssignmentSheet | null;
}

/** @throws UsageError if `--lab` names a lab without results, or one that does not belong into the worksheet. */
export function chooseLabs(
  { lab, into, outOf }: GradebookOptions,
  { gradings: all, course, assignment }: LabSources,
): ReturnedLabs {
  const labsOf = (some: readonly GradedClass[]) =>
    [...new Set(some.flatMap(({ labs }) => labs))].sort();
  const graded = labsOf(all);
  const offered = assignment?.gradings ?? all;
  const named = lab ?? labsOf(offered);
  const missing = named.find((id) => !graded.includes(id));
  if (missing !== undefined)
    throw new UsageError(`The results have no lab ${missing}, only ${graded.join(', ')}.`);
  const gradings = offered.filter(({ labs }) => labs.some((id) => named.includes(id)));
  // A worksheet is one column. The labs of another assignment can join it, unless the course gives them their own.
  const foreign = named.filter((id) => !labsOf(offered).includes(id));
  const hasOwnColumn = course?.columns.some(({ labs }) => labs.every((id) => foreign.includes(id)));
  if (gradings.length === 0 || hasOwnColumn) {
    throw new UsageError(
      `The worksheet is for lab ${labsOf(offered).join(' + ')}, as its participant numbers show. Name the worksheet of lab ${foreign.join(' + ')}, or leave out --lab.`,
    );
  }
  // Extra credit joins its column only if it has results, so that the column can be filled before that.
  const columns = (course?.columns ?? []).map(({ labs, extraCredit = [], ...column }) => {
    const isFilled = labs.every((id) => named.includes(id));
    const extra = isFilled ? extraCredit.filter((id) => graded.includes(id)) : [];
    return { ...column, labs: [...labs, ...extra], extra };
  });
  const selected = [...new Set([...named, ...columns.flatMap(({ extra }) => extra)])].sort();
  const wanted = into?.map((word) => parseInto(word, selected)) ?? columns;
  return { named, selected, gradings, wanted, outOf: parsePoints(outOf) };
}

/** Keeps the selected labs of an account. The late days that other labs have used still count. */
export function restrictAccount(account: Account, { selected, gradings }: ReturnedLabs): Account {
  const work = account.works.find(({ grading }) => gradings.includes(grading));
  const { moodle, group } = work?.person ?? {};
  const labs = account.labs.filter(({ id }) => selected.includes(id));
  return { ...account, person: defined({ ...account.person, moodle, group }), labs };
}

/** Returns the columns for a feedback, if there is no file of the platform that has them. */
export function columnsWithoutSheet({
  wanted,
  selected,
  outOf,
}: ReturnedLabs): readonly BookColumn[] {
  const columns = wanted
    .filter(({ labs }) => labs.every((lab) => selected.includes(lab)))
    .map(({ column, labs, points }) => ({ title: column, labs, points: outOf ?? points }));
  // --out-of alone scales the sum of all labs.
  if (columns.length > 0 || outOf === null) return columns;
  return [{ title: UNNAMED_COLUMN, labs: selected, points: outOf }];
}

/** Splits `2A+2B=Raft lab` into the labs and the column. A comma can take the place of the plus. */
const LABS_AND_COLUMN = /^(\w+(?:[+,]\w+)*)=(.+)$/s;

/** Parses a value of `--into`: `2A=Raft lab`, `2A+2B=Raft lab`, or `Raft lab` for all selected labs. */
function parseInto(word: string, selected: readonly string[]): WantedColumn {
  const [, labs, column = word] = LABS_AND_COLUMN.exec(word) ?? [];
  return {
    column,
    points: null,
    labs: [...new Set(labs?.toUpperCase().split(/[+,]/) ?? selected)],
  };
}

/** Parses `--out-of`. Refuses a number whose value depends on the country, such as `1,000`. */
function parsePoints(text: string | undefined): number | null {
  if (text === undefined) return null;
  const [points = 0, other] = numbersIn(text);
  if (other !== undefined) {
    // With four decimals, the second reading cannot be taken for thousands.
    const exact = Number.isInteger(other) ? other : other.toFixed(4);
    throw new UsageError(
      `--out-of ${text} can mean ${points} or ${other}. Write ${points} or ${exact}.`,
    );
  }
  if (points > 0) return points;
  throw new UsageError(`--out-of must be a number above 0, not "${text}".`);
}
