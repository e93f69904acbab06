/** Lists the commits among which the gradebook chooses for a student's repository, each with its stored grade. */
import type { Calendar } from '../../commits/calendar.ts';
import {
  describeCommit,
  describeGraded,
  type Gap,
  type History,
  isUsable,
} from '../../commits/history.ts';
import {
  describeStandIn,
  type SelectedCommit,
  selectCommits,
} from '../../commits/select-commits.ts';
import type { StoredSubmission } from '../../directory.ts';
import { codeHashOf } from '../../uploads/upload-history.ts';
import { type Doubt, regradeCommand } from '../doubt.ts';
import type { LatePolicy } from '../late/late-policy.ts';
import type { StudentWork } from '../students.ts';

export interface CommitOption {
  /** The student's work, as if this commit were its only upload. */
  readonly work: StudentWork;
  /** The doubt if this commit raises the grade; `null` if it may count. */
  readonly objection: Doubt | null;
}

export interface CommitOptions {
  /** In a tie, the first counts. There is at least one. */
  readonly options: readonly CommitOption[];
  /** The doubt if a commit that nobody has graded can raise the grade; `null` if all are known. */
  readonly unknown: Doubt | null;
}

export interface CommitRules {
  readonly calendars: readonly Calendar[];
  readonly policy: LatePolicy | null;
}

export function commitOptionsOf(
  work: StudentWork,
  { submission, history }: { readonly submission: StoredSubmission; readonly history: History },
  rules: CommitRules,
): CommitOptions {
  const { selected, unexamined, isTooShort } = selectCommits(history, rules.calendars);
  const attempts = [submission, ...(submission.otherAttempts ?? [])];
  const attemptOf = ({ commit }: SelectedCommit): StoredSubmission | undefined =>
    attempts.find((attempt) => attempt.commit !== undefined && codeHashOf(attempt) === commit.code);
  const options = selected
    .toSorted((one, other) => Number(isUsable(other.commit)) - Number(isUsable(one.commit)))
    .flatMap((one) => {
      const attempt = attemptOf(one);
      if (attempt === undefined) return [];
      return { work: workWith(work, attempt, one), objection: objectionTo(one, rules) };
    });
  const [ungraded] = [
    ...unexamined,
    ...selected.filter((one) => attemptOf(one) === undefined).map(({ commit }) => commit),
  ];
  let unknown: Doubt | null = null;
  if (ungraded !== undefined || isTooShort) {
    // A shallow clone explains a missing commit, but not one that it has.
    const gap = history.gap === 'shallow' && !isTooShort ? undefined : history.gap;
    const detail = ungraded === undefined ? submission.id : describeCommit(ungraded);
    unknown = { ...doubtAboutGap(gap ?? 'trimmed', work), detail };
  }
  const { otherAttempts: _, ...stored } = submission;
  // Without any graded commit, the stored grade holds the place of the doubt.
  const placeholder = { work: { ...work, submission: stored, commit: {} }, objection: unknown };
  return { options: options.length > 0 ? options : [placeholder], unknown };
}

function workWith(
  work: StudentWork,
  { otherAttempts: _, ...attempt }: StoredSubmission,
  selected: SelectedCommit,
): StudentWork {
  const { id, time, outcome } = selected.commit;
  const text = [
    `The points are those of ${describeGraded(selected.commit)}.`,
    ...describeStandIn(selected),
  ].join(' ');
  return {
    ...work,
    submission: { ...attempt, commit: id, submitted: time },
    commit: { text, isUntouched: outcome === 'untouched' },
  };
}

function objectionTo(
  { commit, isDisputed }: SelectedCommit,
  { calendars, policy }: CommitRules,
): Doubt | null {
  const detail = describeCommit(commit);
  if (policy?.by === 'platform' && calendars.every(({ periodOf }) => periodOf(commit.time) > 0)) {
    return {
      cause: 'A late commit raises the grade, and no platform deducts from a repository.',
      remedy: `To let the kit deduct, give "late" in ${policy.file} a "percentPerDay", and remove "platform" there. Then repeat class grade.`,
      detail,
    };
  }
  if (!isDisputed) return null;
  const remedy =
    "Students can set a commit's date. Look up the time of the push on your Git server, and set the points with a correction.";
  if (commit.lackedAt !== undefined) {
    const cause =
      'A commit raises the grade, and claims to be older than a download that lacked it.';
    return { cause, remedy, detail: `${detail}, not in the download of ${commit.lackedAt}` };
  }
  const cause =
    'A commit raises the grade, and claims to be older than a commit that it builds on.';
  return { cause, remedy, detail: `${detail}, after one of ${commit.ancestorTime}` };
}

function doubtAboutGap(gap: Gap, { grading }: StudentWork): Doubt {
  const regrade = regradeCommand(grading);
  switch (gap) {
    case 'shallow':
      return {
        cause: 'The clone is shallow, and lacks the commits from before the due date.',
        remedy: `Run git fetch --unshallow in the clone, and then ${regrade}`,
      };
    case 'damaged':
      return {
        cause: 'The clone is damaged, or lacks the files of a commit that can count.',
        remedy: `Clone the repository again, without --filter or --reference. Then run ${regrade}`,
      };
    case 'long':
      return {
        cause: 'The history exceeds a limit, so the commit that counts is unknown.',
        remedy:
          'Check out that commit, grade it with npx raft-lab grade, and set the points with a correction.',
      };
    case 'trimmed':
      return {
        cause:
          'The due date, the late policy or an extension selects a commit that was not graded.',
        remedy: `Put them all into the course file, and run ${regrade}`,
      };
  }
}
