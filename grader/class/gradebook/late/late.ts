/**
 * Subtracts the late penalty from the labs of one student.
 *
 * The time of an upload can be uncertain (`upload-time.ts`). So the penalty is computed for the fewest and for the most
 * late days that the upload can have. If the points are the same, they count. Otherwise the lab gets a doubt.
 */

import { counted } from '../../../base/text/words.ts';
import { lateLoss } from '../../../run/report/losses.ts';
import type { AccountStep, LabAccount } from '../account.ts';
import { type Doubt, isDoubt, regradeCommand, STILL_OPEN } from '../doubt.ts';
import { type StudentWork, uploadOf } from '../students.ts';
import type { ListedUpload } from '../term-lists.ts';
import { type BudgetClaim, type BudgetShare, spendBudget } from './budget.ts';
import type { DueDates, OwnDueDate } from './due-dates.ts';
import {
  afterPenalty,
  daysLate,
  type LatePolicy,
  penaltyText,
  percentKept,
  pointsLost,
} from './late-policy.ts';
import { readStated, type TimeSpan, timeSpanOf } from './upload-time.ts';

export interface LateRules {
  readonly policy: LatePolicy;
  readonly dates: DueDates;
  /** The required labs that share the budget of late days, but have no results. */
  readonly withoutResults: readonly string[];
}

/** The facts about one student that the penalty depends on. */
export interface StudentCalendar {
  dueIn(lab: string): OwnDueDate;
  rowsOf(work: StudentWork): readonly ListedUpload[];
  /** True if a correction sets the points of the lab. */
  isSettled(lab: string): boolean;
}

/** A lab with an upload. `days` and `time` are the most favourable ones. */
interface LateLab extends BudgetClaim {
  readonly account: LabAccount;
  readonly daysMost: number;
  readonly span: TimeSpan;
  readonly ownDue: OwnDueDate;
}

export function afterLateDays(
  labs: readonly LabAccount[],
  calendar: StudentCalendar,
  rules: LateRules,
): readonly LabAccount[] {
  const { policy } = rules;
  const claims = labs.flatMap((lab) => countLateDays(lab, calendar, rules) ?? []);
  const shares = spendBudget(claims, policy);
  // The required labs that may need more days from the budget than they have taken.
  const open = labs.filter(({ id, points, isExtraCredit }) => {
    const claim = claims.find(({ lab }) => lab === id);
    const mayBeLater = claim && claim.daysMost > Math.max(claim.days, policy.freeDays);
    return !isExtraCredit && !calendar.isSettled(id) && (isDoubt(points) || mayBeLater);
  });
  // The labs that may give days back to the budget, if an earlier upload counts in the end.
  const mayReturnDays = claims
    .filter((claim) => {
      const used = shares.get(claim.lab)?.used ?? 0;
      const hasPenalty = percentKept(policy, claim.days, used) < 100;
      const isInDoubt = hasPenalty && doubtAboutAttempt(claim, labs, rules) !== null;
      return used > 0 && isInDoubt && !calendar.isSettled(claim.lab);
    })
    .map(({ account }) => account);
  return labs.map((lab) => {
    const [claim, share] = [claims.find(({ account }) => account === lab), shares.get(lab.id)];
    if (claim === undefined || share === undefined) return lab;
    const { days } = claim;
    const percent = percentKept(policy, days, share.used);
    const points = afterPenalty(policy, claim, percent);
    const penalty = pointsLost(claim.points, points);
    const steps = [...lab.steps, ...explainDays(claim, share, policy)];
    if (points !== claim.points) {
      const { text } = lateLoss({ days, points: penalty });
      steps.push({ kind: 'late', text, source: policy.file, points });
    }
    // With an uncertain time, the points can be certain only because the budget would pay for the later one.
    const mayCostPoints = afterPenalty(policy, claim, percentKept(policy, claim.daysMost)) < points;
    const needsBudget = share.used > 0 || mayCostPoints;
    const hasPenalty = points < claim.points;
    const doubt =
      doubtAboutTime(claim, share, policy) ??
      (needsBudget ? doubtAboutBudget(claim, open, rules) : null) ??
      (hasPenalty ? doubtAboutAttempt(claim, labs, rules) : null) ??
      (hasPenalty ? doubtAboutRival(claim, mayReturnDays, rules) : null);
    return { ...lab, steps, points: doubt ?? points, days, percent, penalty };
  });
}

/** Returns `null` for a lab without a graded upload. */
function countLateDays(
  account: LabAccount,
  calendar: StudentCalendar,
  { policy, dates }: LateRules,
): LateLab | null {
  const { id, work, points, possible, isExtraCredit } = account;
  const [record, due] = [uploadOf(work), dates.get(id)];
  if (work === null || record === null || due === undefined || isDoubt(points)) return null;
  const ownDue = calendar.dueIn(id);
  const { deadline, latest } = ownDue;
  const span = timeSpanOf({ work, record, rows: calendar.rowsOf(work) }, due, deadline(0));
  const days = daysLate(policy, span.earliest, latest);
  const daysMost = daysLate(policy, span.latest, deadline);
  const claim = { lab: id, due: due.time, time: span.earliest, days, isExtraCredit };
  return { ...claim, points, possible, account, daysMost, span, ownDue };
}

function doubtAboutTime(
  { points, possible, days, daysMost, span, ownDue }: LateLab,
  { taken }: BudgetShare,
  policy: LatePolicy,
): Doubt | null {
  const budget = (policy.budgetDays ?? 0) - taken;
  const [most, least] = [days, daysMost].map((count) =>
    afterPenalty(policy, { points, possible }, percentKept(policy, count, budget)),
  );
  return most === least ? null : (ownDue.doubt ?? span.doubt);
}

/** Doubts a lab that has used days of the budget, if an earlier lab may need them first. */
function doubtAboutBudget(
  claim: LateLab,
  open: readonly LabAccount[],
  rules: LateRules,
): Doubt | null {
  const absent = rules.withoutResults.find((lab) => isDueBefore(lab, claim, rules));
  if (absent !== undefined) {
    return {
      cause: `Lab ${absent} has no results here, and may have used up the budget of late days.`,
      remedy: `Grade lab ${absent}. If you name folders of results, name its folder too.`,
    };
  }
  return doubtAboutRival(claim, open, rules);
}

/** Doubts a lab if one of these, whose late days are uncertain, takes its days from the budget first. */
function doubtAboutRival(
  claim: LateLab,
  uncertain: readonly LabAccount[],
  rules: LateRules,
): Doubt | null {
  const rival = uncertain.find(
    ({ id, work }) =>
      work !== claim.account.work && (claim.isExtraCredit || isDueBefore(id, claim, rules)),
  );
  if (rival === undefined) return null;
  return {
    cause: `The late days of lab ${rival.id} are uncertain, and may use up the budget.`,
    remedy:
      rival.points === STILL_OPEN
        ? 'The student can still hand in that lab, so wait for its last late day.'
        : 'Settle that lab first. If it has no times, add its list to --submitted.',
  };
}

/** Without a due date, the order of the ids decides. */
function isDueBefore(lab: string, claim: LateLab, { dates }: LateRules): boolean {
  const due = dates.get(lab)?.time ?? claim.due;
  return due < claim.due || (due === claim.due && lab < claim.lab);
}

/** Doubts a penalty that an earlier upload might have avoided. */
function doubtAboutAttempt(
  { account, days, ownDue }: LateLab,
  labs: readonly LabAccount[],
  { policy, dates }: LateRules,
): Doubt | null {
  const { id, work, isExtraCredit } = account;
  const [record, due] = [uploadOf(work), dates.get(id)];
  if (work === null || record === null || due === undefined) return null;
  const remedy = `To count the best upload, download all attempts, and run ${regradeCommand(work.grading, '--attempt best')}`;
  if (record.hasLostAttempts)
    return { cause: 'The results have only one of the attempts, and it is late.', remedy };
  const addsExtraCredit = labs.some(
    (lab) => lab.isExtraCredit && lab.work === work && lab.points !== 0,
  );
  const hasLessLateUpload = [...record.earlier, ...(record.previous ? [record.previous] : [])].some(
    ({ submitted }) =>
      submitted === null ||
      daysLate(policy, readStated(submitted, '', due).time, ownDue.deadline) < days,
  );
  const isChosen = record.attempts !== undefined;
  if (isExtraCredit || isChosen || !addsExtraCredit || !hasLessLateUpload) return null;
  return {
    cause:
      'A late upload with extra credit replaces an earlier one, and makes the required lab late.',
    remedy,
  };
}

/** The steps that explain how the late days were counted. They change no points. */
function explainDays(
  { days, span: { stated }, ownDue: { extension }, isExtraCredit }: LateLab,
  { used, taken }: BudgetShare,
  policy: LatePolicy,
): readonly AccountStep[] {
  const steps = extension === null ? [] : [extension];
  if (days === 0 || stated === undefined) return steps;
  const takers = isExtraCredit ? 'Other labs' : 'Earlier labs';
  const others = taken > 0 ? ` ${takers} used ${counted(taken, 'day')} of the budget.` : '';
  const text = `Handed in ${stated.text}, ${counted(days, 'day')} late. ${penaltyText(policy, days, used)}${others}`;
  return [...steps, { kind: 'late', text, source: `${stated.source}; ${policy.file}` }];
}
