/**
 * Chooses the commit that counts in each of a student's repositories: those with the best total after the penalty.
 *
 * A late commit often has work for the next lab, and few more points for this one. With a budget of late days, it must
 * not take the days that a later lab needs. So the labs are not decided one by one, as `best-attempt.ts` does.
 *
 * The choice is made twice: among the commits that may count, and among all. If the second is better, a commit with a
 * doubtful date raises the grade.
 */
import { sum } from '../../../base/sum.ts';
import { calendarOf, WITHOUT_DUE_DATE } from '../../commits/calendar.ts';
import { commitsIn } from '../../commits/history.ts';
import type { LabAccount } from '../account.ts';
import type { Doubt } from '../doubt.ts';
import type { DueDates, OwnDueDate } from '../late/due-dates.ts';
import type { LatePolicy } from '../late/late-policy.ts';
import { type StudentWork, uploadOf } from '../students.ts';
import { type CommitOption, type CommitOptions, commitOptionsOf } from './commit-options.ts';

export interface ChoiceRules {
  readonly policy: LatePolicy | null;
  readonly dates: DueDates;
  readonly extraCredit: readonly string[];
  dueIn(lab: string): OwnDueDate;
  /** Returns all labs of a student who has handed in these works. */
  labsOf(works: readonly StudentWork[]): readonly LabAccount[];
}

/** An option for each work of the student, and the labs that follow from them. */
interface CommitChoice {
  readonly chosen: readonly CommitOption[];
  readonly labs: readonly LabAccount[];
}

export function withBestCommits(
  stored: readonly StudentWork[],
  rules: ChoiceRules,
): readonly LabAccount[] {
  if (stored.every((work) => uploadOf(work)?.history === undefined)) return rules.labsOf(stored);
  const all = inOrderOfBudget(stored, rules).map((work) => optionsOf(work, rules));
  const certain = bestChoice(all.map(withoutObjections), rules);
  const hasObjections = all.some(({ options }) => options.some(({ objection }) => objection));
  const bold = hasObjections
    ? bestChoice(
        all.map(({ options }) => options),
        rules,
      )
    : certain;
  const works = certain.chosen.map(({ work }, at) => {
    const doubt =
      doubtAboutUnknown(all[at]?.unknown ?? null, labsAt(certain, at), rules) ??
      doubtAboutObjection({ certain, bold }, at);
    return doubt === null ? work : { ...work, commit: { ...work.commit, doubt } };
  });
  return rules.labsOf(works);
}

/**
 * Returns the labs that an import of the selected ones leaves out, although these have taken days of the budget from
 * them. Their earlier import then has the points of another commit.
 *
 * @param labs - The result of `withBestCommits`.
 */
export function labsToImportAgain(
  labs: readonly LabAccount[],
  {
    works,
    selected,
  }: { readonly works: readonly StudentWork[]; readonly selected: readonly string[] },
  rules: ChoiceRules,
): readonly string[] {
  const others = labs.filter(({ id, work }) => work?.commit && !selected.includes(id));
  if (!rules.policy?.budgetDays || others.length === 0) return [];
  const earlier = works.filter(({ grading }) => !grading.labs.some((id) => selected.includes(id)));
  const before = withBestCommits(earlier, rules);
  const commitOf = (lab: LabAccount | undefined): string | undefined =>
    uploadOf(lab?.work ?? null)?.commit;
  return others
    .filter(
      (lab) =>
        ![undefined, commitOf(lab)].includes(commitOf(before.find(({ id }) => id === lab.id))),
    )
    .map(({ id }) => id);
}

/** Sorts the works as the budget pays for them: by due date, and extra credit last. */
function inOrderOfBudget(
  works: readonly StudentWork[],
  { dates, extraCredit }: ChoiceRules,
): readonly StudentWork[] {
  const dueOf = ({ grading }: StudentWork): number => dates.get(grading.labs[0] ?? '')?.time ?? 0;
  const isExtraCredit = ({ grading }: StudentWork): number =>
    Number(grading.labs.every((lab) => extraCredit.includes(lab)));
  return works.toSorted(
    (one, other) => isExtraCredit(one) - isExtraCredit(other) || dueOf(one) - dueOf(other),
  );
}

function optionsOf(work: StudentWork, { policy, dates, dueIn }: ChoiceRules): CommitOptions {
  const submission = uploadOf(work);
  if (submission?.history === undefined)
    return { options: [{ work, objection: null }], unknown: null };
  const { history } = submission;
  const [lab = ''] = work.grading.labs;
  const due = dates.get(lab);
  const calendars =
    due === undefined
      ? [WITHOUT_DUE_DATE]
      : [due, dueIn(lab)].map(({ deadline }) => calendarOf(deadline, policy));
  const found = commitOptionsOf(work, { submission, history }, { calendars, policy });
  // If the student's due date is uncertain, each later commit may be the one in time.
  const { deadline, doubt } = dueIn(lab);
  const hasLateCommit = commitsIn(history).some(({ time }) => Date.parse(time) > deadline(0));
  return { ...found, unknown: found.unknown ?? (hasLateCommit ? doubt : null) };
}

/** If every commit has an objection, all stay, because the lab needs an upload. */
function withoutObjections({ options }: CommitOptions): readonly CommitOption[] {
  const certain = options.filter(({ objection }) => objection === null);
  return certain.length > 0 ? certain : options;
}

/**
 * Goes through the works in order. The earlier ones affect the later ones only by the days that they take from the
 * budget. So for each number of such days, only the best choice so far is continued.
 */
function bestChoice(all: readonly (readonly CommitOption[])[], rules: ChoiceRules): CommitChoice {
  const choiceOf = (chosen: readonly CommitOption[]): CommitChoice => ({
    chosen,
    labs: rules.labsOf(chosen.map(({ work }) => work)),
  });
  const first = choiceOf(all.flatMap((options) => options.slice(0, 1)));
  let choices: readonly CommitChoice[] = [first];
  for (const [at, options] of all.entries()) {
    if (options.length === 1) continue;
    const continued = choices.flatMap(({ chosen }) =>
      options.map((option) => choiceOf(chosen.with(at, option))),
    );
    const byBudget = Map.groupBy(continued, (choice) => budgetTaken(choice, at, rules.policy));
    choices = [...byBudget.values()].map((equals) => equals.reduce(better));
  }
  return choices.reduce(better);
}

/** In a tie, fewer late days win, and then the first choice. */
function better(one: CommitChoice, other: CommitChoice): CommitChoice {
  const lead = tenthsIn(other.labs) - tenthsIn(one.labs) || daysIn(one.labs) - daysIn(other.labs);
  return lead > 0 ? other : one;
}

/** The points after the penalty. A lab in doubt counts with the most that it can keep. */
function tenthsIn(labs: readonly LabAccount[]): number {
  return sum(labs.map(({ grade, penalty }) => Math.round(10 * ((grade?.earned ?? 0) - penalty))));
}

function daysIn(labs: readonly LabAccount[]): number {
  return sum(labs.map(({ days }) => days));
}

/** Returns the days of the budget that the works up to a position take. */
function budgetTaken(choice: CommitChoice, last: number, policy: LatePolicy | null): number {
  if (!policy?.budgetDays) return 0;
  const needed = choice.chosen.slice(0, last + 1).map((_, at) => {
    const days = labsAt(choice, at)
      .filter((lab) => (lab.grade?.earned ?? 0) > 0 && lab.days <= policy.daysMax)
      .map((lab) => lab.days - policy.freeDays);
    return Math.max(0, ...days);
  });
  return Math.min(policy.budgetDays, sum(needed));
}

function labsAt({ chosen, labs }: CommitChoice, at: number): readonly LabAccount[] {
  return labs.filter(({ work }) => work?.grading === chosen[at]?.work.grading);
}

/** An unknown commit matters unless the known one has all points, and takes nothing from the budget. */
function doubtAboutUnknown(
  unknown: Doubt | null,
  labs: readonly LabAccount[],
  { policy }: ChoiceRules,
): Doubt | null {
  const isPerfect = ({ points, possible, days }: LabAccount): boolean =>
    points === possible && (!policy?.budgetDays || days <= policy.freeDays);
  return labs.every(isPerfect) ? null : unknown;
}

function doubtAboutObjection(
  { certain, bold }: Readonly<Record<'certain' | 'bold', CommitChoice>>,
  at: number,
): Doubt | null {
  const points = (choice: CommitChoice): number => tenthsIn(labsAt(choice, at)) / 10;
  const withPoints = (doubt: Doubt, without: number): Doubt => ({
    ...doubt,
    detail: `${doubt.detail}; ${points(bold)} points with it, and ${without} without`,
  });
  const unavoidable = certain.chosen[at]?.objection;
  if (unavoidable) return points(certain) > 0 ? withPoints(unavoidable, 0) : null;
  if (tenthsIn(bold.labs) <= tenthsIn(certain.labs)) return null;
  const objection = bold.chosen[at]?.objection;
  if (objection) return withPoints(objection, points(certain));
  return points(bold) === points(certain) ? null : DEPENDS_ON_OTHER;
}

const DEPENDS_ON_OTHER: Doubt = {
  cause: 'The days that the budget has for this lab depend on a doubtful commit in another lab.',
  remedy: 'Set the points of both labs with corrections.',
};
