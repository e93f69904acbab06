/**
 * Computes the score that an autograder gives on Gradescope, which is the student's final grade. It deducts for late days
 * and scales the points with the code of the gradebook, so that both give the same grade.
 *
 * Gradescope has no place for a doubt. Where the gradebook would have one, the submission gets no score.
 */
import { sum } from '../../base/sum.ts';
import { counted } from '../../base/text/words.ts';
import type { FinalScore } from '../../grade/formats/test-result.ts';
import { gradeAll, type LabGrade } from '../../run/points.ts';
import { ClassError } from '../class-error.ts';
import type { StoredSubmission } from '../directory.ts';
import { type LabAccount, totalOf } from '../gradebook/account.ts';
import { isDoubt } from '../gradebook/doubt.ts';
import { BEFORE_PENALTY, outcomeText } from '../gradebook/final-grade.ts';
import {
  type DueDate,
  type DueDates,
  type Extension,
  ownDueDate,
  parseDueDate,
} from '../gradebook/late/due-dates.ts';
import { afterLateDays } from '../gradebook/late/late.ts';
import type { LatePolicy } from '../gradebook/late/late-policy.ts';
import { nameFinder } from '../gradebook/names.ts';
import { scaledGrade } from '../gradebook/scale.ts';
import type { StudentWork } from '../gradebook/students.ts';
import { shownName } from '../intake/unreadable.ts';
import { deductsByItself, type ScoreRules } from './score-rules.ts';
import type { SubmissionMetadata, Submitter } from './submission-metadata.ts';

/** The points of a lab before the penalty. */
export type LabPoints = Pick<LabGrade, 'id' | 'earned' | 'points'>;

const REBUILD = 'make the autograder again, upload it, and regrade';

export class FinalScorer {
  readonly #rules: ScoreRules;
  readonly #metadata: SubmissionMetadata | null;
  /** A lab without a due date in the course file has that of Gradescope. */
  readonly #dates = new Map<string, DueDate>();

  /**
   * @param metadata - `null` outside Gradescope.
   * @param labs - The labs to grade, each with all its points.
   * @throws ClassError if no score of this submission can be right. Its text is for the staff.
   */
  constructor(rules: ScoreRules, metadata: SubmissionMetadata | null, labs: readonly LabPoints[]) {
    this.#rules = rules;
    this.#metadata = metadata;
    this.#refuseHighMaximum(labs);
    if (!deductsByItself(rules.late)) return;
    if (metadata === null) {
      throw new ClassError(
        'the course has a late policy, but submission_metadata.json is missing or lacks the time of the submission',
      );
    }
    for (const { id } of labs) {
      const due = rules.labs.find((lab) => lab.id === id)?.due ?? metadata.due;
      this.#dates.set(id, parseDueDate(due ?? missingDueDate(id)));
    }
    this.#refuseEarlierDueDate(labs, metadata);
    this.#refuseUnequalMembers(labs, metadata);
  }

  scoreOf(labs: readonly LabPoints[]): FinalScore {
    const members = this.#metadata?.members ?? [];
    const accounts = this.#accountsOf(labs, members[0]);
    const { score, maximum, factor } = this.#scale(accounts);
    const lateLines = accounts
      .filter(({ steps }) => steps.length > 0)
      .flatMap((lab) => [
        `Lab ${lab.id} after late days: ${outcomeText(lab)}`,
        ...lab.steps.map(({ text }) => `  ${text}`),
      ]);
    const { points, possible } = totalOf(accounts);
    const scaling = factor === 1 ? [] : [`The ${possible} points of the labs count as ${maximum}.`];
    const grade = `${score} of ${counted(maximum, 'point')}`;
    const isChanged = lateLines.length > 0 || score !== points || factor !== 1;
    const dues = members.flatMap(({ person: { email }, due }) =>
      email && due ? [[email, due]] : [],
    );
    return {
      score,
      factor,
      lines: [...lateLines, ...scaling, ...this.#conclusion(grade, isChanged)],
      dues: Object.fromEntries(dues),
    };
  }

  #conclusion(grade: string, isChanged: boolean): readonly string[] {
    const { late } = this.#rules;
    if (late === null || deductsByItself(late)) return isChanged ? [`Your grade: ${grade}`] : [];
    const reason =
      late.by === 'platform'
        ? "The course's gradebook deducts for late days."
        : 'Your late days come from a budget for all labs, so the final grade comes from your instructor.';
    return [`Your score: ${grade}${BEFORE_PENALTY}. ${reason}`];
  }

  #scale(accounts: readonly LabAccount[]): Record<'score' | 'maximum' | 'factor', number> {
    const { points, possible } = totalOf(accounts);
    if (isDoubt(points)) throw new ClassError(`${points.cause} ${points.remedy}`);
    const maximum = this.#rules.points ?? possible;
    const scaled = scaledGrade({ points, possible }, maximum);
    const score = this.#rules.isCapped ? Math.min(scaled, maximum) : scaled;
    return { score, maximum, factor: possible === 0 ? 1 : maximum / possible };
  }

  /** Returns the labs of one member after the penalty. Their steps are only those of the late days. */
  #accountsOf(
    labs: readonly LabPoints[],
    member: Submitter | undefined,
    dates: DueDates = this.#dates,
  ): readonly LabAccount[] {
    const { late, labs: rulesOfLabs } = this.#rules;
    const work = workAt(this.#metadata?.submitted ?? null, labs);
    const accounts = labs.map(({ id, earned, points }): LabAccount => {
      const isExtraCredit = rulesOfLabs.some((lab) => lab.id === id && lab.isExtraCredit);
      const unchanged = { steps: [], days: 0, percent: 100, penalty: 0, isMarkedLate: false };
      return {
        ...unchanged,
        id,
        points: earned,
        possible: points,
        work,
        grade: null,
        isExtraCredit,
      };
    });
    if (late === null || !deductsByItself(late) || member === undefined) return accounts;
    const policy: LatePolicy = { ...late, file: 'the course file', places: new Map() };
    const listed = member.due === null ? [] : [{ text: member.due, source: 'Gradescope' }];
    const dueIn = (lab: string) =>
      ownDueDate(dates.get(lab) ?? missingDueDate(lab), extensionOf(member, lab, policy), listed);
    const calendar = { dueIn, rowsOf: () => [], isSettled: () => false };
    return afterLateDays(accounts, calendar, { policy, dates, withoutResults: [] });
  }

  /** The assignment's points include the part that tutors grade, so they are only an upper limit. */
  #refuseHighMaximum(labs: readonly LabPoints[]): void {
    const accounts = this.#accountsOf(labs, undefined);
    const total = this.#metadata?.totalPoints ?? Infinity;
    const { maximum } = this.#scale(accounts);
    if (maximum <= total || accounts.every(({ isExtraCredit }) => isExtraCredit)) return;
    throw new ClassError(
      `the autograder gives up to ${counted(maximum, 'point')}, but the assignment has only ${total}. Raise its points on Gradescope and regrade. Or add --points ${total} to \`raft-lab kit gradescope\`, ${REBUILD}`,
    );
  }

  /** A later date on Gradescope counts, as an extension does. An earlier one may be a mistake in either place. */
  #refuseEarlierDueDate(labs: readonly LabPoints[], { due, members }: SubmissionMetadata): void {
    if (due === null) return;
    const onGradescope = parseDueDate(due);
    const later = [...this.#dates].find(([, { time }]) => time > onGradescope.time);
    if (later === undefined) return;
    const dates = new Map(labs.map(({ id }) => [id, onGradescope]));
    const percentOf = (accounts: readonly LabAccount[]): number =>
      sum(accounts.map(({ percent }) => percent));
    const matters = members.some(
      (member) =>
        percentOf(this.#accountsOf(labs, member)) !==
        percentOf(this.#accountsOf(labs, member, dates)),
    );
    if (!matters) return;
    throw new ClassError(
      `lab ${later[0]} is due ${later[1].text} in the course file, but ${due} on Gradescope, and the penalty of this submission depends on that. Correct the date on Gradescope and regrade. Or correct the course file, ${REBUILD}`,
    );
  }

  /** Gradescope gives all members of a group one score, but an extension is for one student. */
  #refuseUnequalMembers(labs: readonly LabPoints[], { members }: SubmissionMetadata): void {
    const shares = members.map((member) => {
      const percents = this.#accountsOf(labs, member).map(({ percent }) => `${percent} %`);
      return {
        name: member.person.email ?? member.person.name ?? '',
        kept: [...new Set(percents)].join(' and '),
      };
    });
    if (new Set(shares.map(({ kept }) => kept)).size < 2) return;
    const list = shares.map(({ name, kept }) => `${shownName(name)} keeps ${kept}`).join(', ');
    throw new ClassError(
      `Gradescope has one score for a group, but its members have different due dates: ${list}. Give all of them the extension on Gradescope, and regrade. For different grades, use \`raft-lab class gradebook\``,
    );
  }
}

function missingDueDate(lab: string): never {
  throw new ClassError(`lab ${lab} has no due date, in the course file or on Gradescope`);
}

/** Finds a member's extension in the course file, by the rules of the gradebook for names. */
function extensionOf({ person }: Submitter, lab: string, policy: LatePolicy): Extension | null {
  const find = nameFinder([{ id: person.email ?? '', person, works: [] }]);
  const [, byLab] =
    Object.entries(policy.extensions ?? {}).find(
      ([name]) => find({ id: name, person: {} }).students.length > 0,
    ) ?? [];
  const until = typeof byLab === 'number' ? byLab : byLab?.[lab];
  return until === undefined ? null : { until, source: policy.file };
}

/** Describes the submission as the gradebook knows one: an upload with a certain time, and no others. */
function workAt(submitted: string | null, labs: readonly LabPoints[]): StudentWork {
  const submission: StoredSubmission = {
    ...{ id: '', hash: '', people: [], unreadable: null, fromReference: 0, hasUnusedFiles: false },
    ...{ submitted, isLate: null, listed: [], earlier: [], later: [] },
    fingerprints: Uint32Array.of(),
    results: gradeAll('', null, []),
  };
  const ids = labs.map(({ id }) => id);
  const grading = { path: '', labs: ids, submissions: [submission], ungraded: [], isWhole: true };
  return { grading, submission, person: {} };
}
