/** Computes the accounts from the stored results, the course and the late policy. Corrections come afterwards. */
import type { AppliedCourse } from '../../grade/course/applied-course.ts';
import { beforeCap, capped, chargedIn, harmlessRulesOf, lostByKind } from '../../run/points.ts';
import { type Loss, lateLoss, lossesOf } from '../../run/report/losses.ts';
import { visible } from '../../run/report/visible.ts';
import { counted } from '../../run/report/words.ts';
import { ClassError } from '../class-error.ts';
import type { StoredSubmission } from '../directory.ts';
import type { Audience } from '../formats/audience.ts';
import { redactFor } from '../formats/redact.ts';
import { labOf } from '../formats/results.ts';
import { grouped } from '../lists/match-rows.ts';
import { UNGRADED } from '../ungraded.ts';
import type { Account, AccountStep, LabAccount } from './account.ts';
import { withBestAttempts } from './best-attempt.ts';
import { type BudgetClaim, type BudgetShare, spendBudget } from './budget.ts';
import { type Lateness, type LateRules, latenessOf } from './late.ts';
import { warnOfOtherDays, warnOfSwappedLists, warnOfUnequalPartners } from './late-doubts.ts';
import {
  type LatePolicy,
  penaltyText,
  percentKept,
  pointsKept,
  pointsLost,
} from './late-policy.ts';
import { remarkOnNoPolicy, warnOfOpenBudget } from './missing-inputs.ts';
import type { Remarks } from './remarks.ts';
import {
  fileOf,
  type GradedClass,
  isMissing,
  possibleDoubles,
  type Student,
  type StudentWork,
  studentsOf,
} from './students.ts';

/** Everything that the grades depend on. */
export interface Gradebook {
  readonly gradings: readonly GradedClass[];
  readonly course: AppliedCourse | null;
  /** The cap from the command line, in percent. */
  readonly safetyCap: number | null;
  readonly late: LateRules | null;
  /** The accounts hold no scenario that this audience may not see. */
  readonly audience: Audience;
}

/**
 * Returns the accounts. It reads no file, and changes nothing.
 *
 * @param remarks - Gets each doubt, and each row of a list that is not used.
 * @throws ClassError if the inputs contradict each other, or if a due date or a time is missing.
 */
export function accountsOf(book: Gradebook, remarks: Remarks): readonly Account[] {
  const { gradings, late } = book;
  const students = studentsOf(gradings, remarks);
  const lateness = late === null ? [] : latenessOf({ gradings, students }, late, remarks);
  if (late === null) remarkOnNoPolicy(students, book.course?.course, remarks);
  warnOfSwappedLists(gradings, lateness, remarks);
  const latenessBy = grouped(lateness, ({ student }) => [student]);
  const labs = [...new Set(gradings.flatMap((grading) => grading.labs))].sort();
  const graded = students.map((student) => labs.map((lab) => gradedLab(student, lab, book)));
  const possible = new Map(graded.flat().flatMap((lab) => (lab ? [[lab.id, lab.possible]] : [])));
  const doublesOf = possibleDoubles(students);
  const extraCredit = book.course?.course.columns.flatMap((one) => one.extraCredit ?? []) ?? [];
  const marked = (lab: LabAccount): LabAccount =>
    extraCredit.includes(lab.id) ? { ...lab, isExtraCredit: true } : lab;
  const chosen: Lateness[] = [];
  const accounts = students.map((student, at) => {
    const latenessIn = (works: readonly (StudentWork | null)[]): readonly Lateness[] =>
      latenessBy(student).filter((one) =>
        works.some((work) => work?.submission === one.submission),
      );
    const labsOf = (works: readonly StudentWork[]): readonly LabAccount[] => {
      const own = labs.map(
        (id, column) =>
          (works === student.works
            ? graded[at]?.[column]
            : gradedLab({ ...student, works }, id, book)) ?? {
            ...withoutGrade(student, id, gradings, doublesOf(student)),
            possible: possible.get(id) ?? 0,
          },
      );
      const all = own.map(marked);
      return late === null ? all : afterLateDays(all, latenessIn(works), late.policy);
    };
    const counting = withBestAttempts(student, latenessBy(student), labsOf, remarks);
    const own = latenessIn(counting.map(({ work }) => work));
    chosen.push(...own);
    if (late?.policy.budgetDays)
      warnOfOpenBudget({ labs: counting, lateness: own, extraCredit }, late, remarks);
    return { id: student.id, person: student.person, labs: counting };
  });
  if (late !== null) for (const one of chosen) warnOfOtherDays(one, late.policy, remarks);
  warnOfUnequalPartners(chosen, remarks);
  return accounts;
}

/** Returns `null` if no grading has results of this student for the lab. */
function gradedLab(student: Student, id: string, book: Gradebook): LabAccount | null {
  const works = student.works.filter(({ grading }) => grading.labs.includes(id));
  const [first, second] = works.flatMap((work) =>
    'results' in work.submission ? { work, submission: work.submission } : [],
  );
  if (first === undefined) return null;
  const { work, submission } = first;
  if (second !== undefined) {
    throw new ClassError(
      visible(
        `${student.id} has two grades for lab ${id}, in ${fileOf(work, '')} and ${fileOf(second.work, '')}; name only one of the results`,
      ),
    );
  }
  // A submission that waits for its grade outweighs the record of a missing one.
  if (isMissing(work) && works.length > 1) return null;
  const stored = labOf(submission.results, id);
  if (stored === undefined) return null;
  const results = { ...submission.results, labs: [stored] };
  const [scored = stored] =
    book.course?.rescore(results, work.grading.path, work.grading.kit).labs ?? [];
  const final = book.safetyCap === null ? scored : capped(scored, book.safetyCap);
  const counting = { ...results, labs: [final] };

  const steps = submissionSteps(work, submission);
  if (scored.earned !== stored.earned || scored.points !== stored.points) {
    const text = `The weights or the cap of the course have changed since the grading, which gave ${stored.earned} of ${counted(stored.points, 'point')}.`;
    steps.push({ kind: 'course', text, source: `${book.course?.course.file}` });
  }
  if (final.earned !== scored.earned) {
    const text = `The cap for a broken safety rule is ${book.safetyCap} %.`;
    steps.push({ kind: 'cap', text, source: '--safety-cap' });
  }
  // A student can get this account before the due date.
  const losses = redactFor('student', counting).labs.flatMap(lossesOf);
  const reasons = (kind: Loss['kind']): string[] =>
    losses.flatMap((loss) => (loss.kind === kind ? loss.text : []));
  const file = fileOf(work, 'result.json');
  if (submission.unreadable === null)
    for (const text of reasons('scenarios')) steps.push({ kind: 'scenarios', text, source: file });
  for (const text of reasons('deduction')) {
    const source = `${file}: ${harmlessRulesOf(chargedIn(final.scenarios)).join(', ')}`;
    steps.push({ kind: 'deduction', text, source, points: beforeCap(final) });
  }
  if (lostByKind(final).cap > 0) {
    const source = `${file}, scenario ${(final.forfeit ?? final.cap)?.scenario}`;
    // The sum of hidden tests includes a forfeit.
    const [text = 'A run broke a safety rule.'] = reasons('cap');
    steps.push({ kind: 'cap', text, source, points: final.earned });
  }
  if (submission.match === 'contested') {
    const text = 'A submission may be from this student, but its owner is not known yet.';
    const step = { kind: 'not graded', text, source: fileOf(work, 'submission.json') } as const;
    return {
      id,
      possible: final.points,
      steps: [step],
      points: null,
      work,
      grade: null,
      ...ON_TIME,
    };
  }
  const [grade = null] = redactFor(book.audience, counting).labs;
  return {
    id,
    possible: final.points,
    steps,
    points: final.earned,
    work,
    grade,
    ...ON_TIME,
  };
}

const ON_TIME = { days: 0, percent: 100 } as const;

function submissionSteps(
  work: StudentWork,
  { people, unreadable, attempt, attempts }: StoredSubmission,
): AccountStep[] {
  const source = fileOf(work, 'submission.json');
  if (isMissing(work)) return [{ kind: 'missing', text: 'Nothing was handed in.', source }];
  const steps: AccountStep[] = [];
  if (people.length > 1) {
    const text = `The points are those of the submission "${work.submission.id}", by a group of ${people.length}.`;
    steps.push({ kind: 'group', text, source });
  }
  if (attempts !== undefined) {
    const text = `Attempt ${attempt} of ${attempts} counts, because no other keeps more points.`;
    steps.push({ kind: 'attempt', text, source });
  }
  if (unreadable !== null) {
    steps.push({
      kind: 'unreadable',
      text: `The grader could not read the Raft: ${unreadable}.`,
      source,
    });
  }
  return steps;
}

/** A lab without results is missing only if its gradings are complete. Otherwise it is not graded yet. */
function withoutGrade(
  { works }: Student,
  id: string,
  all: readonly GradedClass[],
  doubles: readonly Student[],
): Omit<LabAccount, 'possible'> {
  const gradings = all.filter(({ labs }) => labs.includes(id));
  const work =
    works.find((one) => gradings.includes(one.grading) && !('results' in one.submission)) ?? null;
  // An ungraded submission of unknown people may be this student's.
  const open = gradings.find(
    ({ isWhole, ungraded }) => !isWhole || ungraded.some(({ people }) => people.length === 0),
  );
  const lab = (points: number | null, step: AccountStep) =>
    ({ id, steps: [step], points, work, grade: null, ...ON_TIME }) as const;
  if (work !== null) {
    const text = 'The submission is not graded yet, because its grading failed or was interrupted.';
    return lab(null, { kind: 'not graded', text, source: `${work.grading.path}/${UNGRADED}` });
  }
  if (open !== undefined) {
    const text = 'No submission was found so far, but the grading is not complete.';
    return lab(null, { kind: 'not graded', text, source: open.path });
  }
  // A namesake who also appears in one of the student's gradings is somebody else.
  const doubt = doubles
    .filter((one) => !one.works.some(({ grading }) => works.some((own) => own.grading === grading)))
    .flatMap((one) => one.works)
    .find((one) => gradings.includes(one.grading) && !isMissing(one));
  if (doubt !== undefined) {
    const text = 'A submission has this name, but several students do. Its owner is not known yet.';
    const source = `${fileOf(doubt, 'submission.json')}; regrade with a --roster that has ids`;
    return lab(null, { kind: 'not graded', text, source });
  }
  const source = gradings.map(({ path }) => path).join(', ');
  return lab(0, {
    kind: 'missing',
    text: 'No submission was found, so the lab adds 0 to a sum of labs.',
    source,
  });
}

/** Subtracts the late penalty from each graded lab. */
function afterLateDays(
  labs: readonly LabAccount[],
  all: readonly Lateness[],
  policy: LatePolicy,
): readonly LabAccount[] {
  const claims = all.flatMap((lateness) => {
    const { points = null, isExtraCredit = false } =
      labs.find(({ id }) => id === lateness.lab) ?? {};
    return points === null ? [] : { lateness, points, isExtraCredit };
  });
  const shares = spendBudget(claims, policy);
  return labs.map((lab) => {
    const claim = claims.find(({ lateness }) => lateness.lab === lab.id);
    const share = shares.get(lab.id);
    if (claim === undefined || share === undefined) return lab;
    const { days } = claim.lateness;
    const percent = percentKept(policy, days, share.used);
    const points = pointsKept(claim.points, percent);
    const steps = [...lab.steps, ...latenessSteps(claim, share, policy)];
    if (points !== claim.points) {
      const { text } = lateLoss({ days, points: pointsLost(claim.points, percent) });
      steps.push({ kind: 'late', text, source: policy.file, points });
    }
    return { ...lab, steps, points, days, percent };
  });
}

/** The steps that explain how the late days were counted. They change no points. */
function latenessSteps(
  { lateness: { days, extension, submitted }, isExtraCredit }: BudgetClaim,
  { used, taken }: BudgetShare,
  policy: LatePolicy,
): AccountStep[] {
  const steps: AccountStep[] = [];
  if (extension !== null) {
    const text = `An extension moves the due date by ${counted(extension.days, 'day')}.`;
    steps.push({ kind: 'extension', text, source: extension.source });
  }
  if (days > 0 && submitted !== null) {
    const takers = isExtraCredit ? 'Other labs' : 'Earlier labs';
    const others = taken > 0 ? ` ${takers} used ${counted(taken, 'day')} of the budget.` : '';
    const text = `Handed in ${submitted.time}, ${counted(days, 'day')} late. ${penaltyText(policy, days, used)}${others}`;
    steps.push({ kind: 'late', text, source: `${submitted.source}; ${policy.file}` });
  }
  return steps;
}
