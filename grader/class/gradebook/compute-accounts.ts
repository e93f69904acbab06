/**
 * Computes the account of each student: the steps from the stored results to the points in each lab.
 *
 * 1. `studentsOf` joins the submissions of each student across the results folders ("gradings").
 * 2. `gradedLab` applies the course's weights and the cap, and explains each loss. `withoutGrade` covers the other
 *    labs.
 * 3. `afterLateDays` spends the budget of late days, and subtracts the penalty.
 * 4. `withBestAttempts` repeats steps 2 and 3 for each attempt of a student, and keeps the best.
 *
 * The instructor's corrections come afterwards, in `corrections.ts`.
 */
import type { AppliedCourse } from '../../grade/course/applied-course.ts';
import {
  beforeCap,
  capped,
  chargedIn,
  harmlessRulesOf,
  type LabGrade,
  lostByKind,
} from '../../run/points.ts';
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
  folderOf,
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
  // A row for each student, and a column for each lab.
  const graded = students.map((student) => labs.map((lab) => gradedLab(student, lab, book)));
  // The points for a full score in each lab. A student without results gets them from the others.
  const possible = new Map(graded.flat().flatMap((lab) => (lab ? [[lab.id, lab.possible]] : [])));
  const doublesOf = possibleDoubles(students);
  const extraCredit = book.course?.course.columns.flatMap((one) => one.extraCredit ?? []) ?? [];
  const markExtraCredit = (lab: LabAccount): LabAccount =>
    extraCredit.includes(lab.id) ? { ...lab, isExtraCredit: true } : lab;

  // The late days of the attempts that count, for the warnings at the end.
  const chosen: Lateness[] = [];
  const accounts = students.map((student, at) => {
    const latenessIn = (works: readonly (StudentWork | null)[]): readonly Lateness[] =>
      latenessBy(student).filter((one) =>
        works.some((work) => work?.submission === one.submission),
      );
    /** Returns the student's labs if these works count. Only another attempt than the stored one is computed anew. */
    const labsOf = (works: readonly StudentWork[]): readonly LabAccount[] => {
      const results =
        works === student.works
          ? graded[at]
          : labs.map((id) => gradedLab({ ...student, works }, id, book));
      const ungraded = (id: string): LabAccount => ({
        ...withoutGrade(student, id, gradings, doublesOf(student)),
        possible: possible.get(id) ?? 0,
      });
      const all = labs.map((id, column) => markExtraCredit(results?.[column] ?? ungraded(id)));
      return late === null ? all : afterLateDays(all, latenessIn(works), late.policy);
    };
    const best = withBestAttempts(student, latenessBy(student), labsOf, remarks);
    const latenessOfBest = latenessIn(best.map(({ work }) => work));
    chosen.push(...latenessOfBest);
    if (late?.policy.budgetDays)
      warnOfOpenBudget({ labs: best, lateness: latenessOfBest, extraCredit }, late, remarks);
    return { id: student.id, person: student.person, labs: best };
  });
  if (late !== null) for (const one of chosen) warnOfOtherDays(one, late.policy, remarks);
  warnOfUnequalPartners(chosen, remarks);
  return accounts;
}

/** Returns the account of one lab before late days, or `null` if no grading has results of this student for it. */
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
        `${student.id} has two grades for lab ${id}, in ${folderOf(work)} and ${folderOf(second.work)}; name only one of the results`,
      ),
    );
  }
  // One grading says that nothing was handed in, but another has a submission that still waits for its grade.
  if (isMissing(work) && works.length > 1) return null;
  const stored = labOf(submission.results, id);
  if (stored === undefined) return null;
  // The lab goes through three stages: `stored` by the grading, `scored` by the course file, and `final` after the cap
  // of the command line.
  const results = { ...submission.results, labs: [stored] };
  const [scored = stored] = book.course?.rescore(results, work.grading.path).labs ?? [];
  const final = book.safetyCap === null ? scored : capped(scored, book.safetyCap);
  const finalResults = { ...results, labs: [final] };

  const steps = submissionSteps(work, submission);
  if (scored.earned !== stored.earned || scored.points !== stored.points) {
    const text = `The weights or the cap of the course have changed since the grading, which gave ${stored.earned} of ${counted(stored.points, 'point')}.`;
    steps.push({ kind: 'course', text, source: `${book.course?.course.file}` });
  }
  if (final.earned !== scored.earned) {
    const text = `The cap for a broken safety rule is ${book.safetyCap} %.`;
    steps.push({ kind: 'cap', text, source: '--safety-cap' });
  }
  // The texts of the steps must name no hidden scenario, because a student can get them before the due date.
  const losses = redactFor('student', finalResults).labs.flatMap(lossesOf);
  steps.push(...lossSteps(final, losses, submission, fileOf(work, 'result.json')));

  // The student has no submission, but one with an unclear owner may be theirs. So the lab gets no grade, rather than
  // 0.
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
  const [grade = null] = redactFor(book.audience, finalResults).labs;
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

/**
 * The steps that explain the lost points of a lab: failed scenarios, the deduction, and the cap.
 *
 * @param file - The path of the stored results.
 */
function lossSteps(
  lab: LabGrade,
  losses: readonly Loss[],
  { unreadable }: StoredSubmission,
  file: string,
): AccountStep[] {
  const reasons = (kind: Loss['kind']): string[] =>
    losses.flatMap((loss) => (loss.kind === kind ? loss.text : []));
  const steps: AccountStep[] = [];
  // An unreadable submission already has a step that explains its points.
  if (unreadable === null)
    for (const text of reasons('scenarios')) steps.push({ kind: 'scenarios', text, source: file });
  for (const text of reasons('deduction')) {
    const source = `${file}: ${harmlessRulesOf(chargedIn(lab.scenarios)).join(', ')}`;
    steps.push({ kind: 'deduction', text, source, points: beforeCap(lab) });
  }
  if (lostByKind(lab).cap > 0) {
    const source = `${file}, scenario ${lab.cap?.scenario}`;
    const [text = 'A run broke a safety rule.'] = reasons('cap');
    steps.push({ kind: 'cap', text, source, points: lab.earned });
  }
  return steps;
}

/** The steps that say which submission counts, or why there is none to grade. They change no points. */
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

/**
 * Returns the account of a lab in which a student has no results. It has 0 points only if the student has certainly
 * handed in nothing. In any doubt, it is "not graded".
 *
 * @param doubles - The students of the same name whom no id tells from this one.
 */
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
  const incomplete = gradings.find(
    ({ isWhole, ungraded }) => !isWhole || ungraded.some(({ people }) => people.length === 0),
  );
  const lab = (points: number | null, step: AccountStep) =>
    ({ id, steps: [step], points, work, grade: null, ...ON_TIME }) as const;
  if (work !== null) {
    const text = 'The submission is not graded yet, because its grading failed or was interrupted.';
    return lab(null, { kind: 'not graded', text, source: `${work.grading.path}/${UNGRADED}` });
  }
  if (incomplete !== undefined) {
    const text = 'No submission was found so far, but the grading is not complete.';
    return lab(null, { kind: 'not graded', text, source: incomplete.path });
  }
  // A namesake's submission may be this student's. But if one grading has both of them, they are two people.
  const sharesGrading = (other: Student): boolean =>
    other.works.some(({ grading }) => works.some((own) => own.grading === grading));
  const doubt = doubles
    .filter((one) => !sharesGrading(one))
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
