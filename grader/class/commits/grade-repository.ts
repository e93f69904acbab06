/** Grades the commits of a repository that can count, and decides when the grades of an earlier grading still hold. */

import { unplayable } from '../../grade/formats/test-result.ts';
import type { Grade } from '../../run/points.ts';
import type { ResultsDirectory } from '../directory.ts';
import { afterPenalty, percentKept } from '../gradebook/late/late-policy.ts';
import { UNTOUCHED } from '../intake/find-raft.ts';
import { type OpeningOptions, type OpenSubmission, TOO_MUCH } from '../intake/open-submission.ts';
import type { ClassSubmission } from '../intake/submissions.ts';
import type { RecordFields, SubmissionRecord } from '../record.ts';
import { codeHashOf } from '../uploads/upload-history.ts';
import type { UploadFacts } from '../uploads/uploads.ts';
import { withCommitSource } from './commit-source.ts';
import { type ExaminedRepository, examineCommits } from './examine-commits.ts';
import {
  type Commit,
  type CommitOutcome,
  commitsIn,
  describeGraded,
  type History,
} from './history.ts';
import type { CommitSchedule } from './schedule.ts';
import { describeStandIn, type SelectedCommit } from './select-commits.ts';

/** Everything that is needed to open the submissions of a class. */
export interface ClassOpening {
  readonly schedule: CommitSchedule;
  readonly opener: OpeningOptions;
}

export interface GradedCommit<Graded> extends SelectedCommit {
  readonly graded: Graded;
}

export interface GradedRepository<Graded> {
  readonly history: History | null;
  /** One for each different code, the oldest first. It is empty if no commit can be read. */
  readonly commits: readonly GradedCommit<Graded>[];
  /** The commit that keeps the most points, as far as this grading alone can tell. */
  readonly best: GradedCommit<Graded> | undefined;
}

/** @param grade - Grades the code of one commit. */
export async function gradeRepository<Graded extends { readonly grade: Grade }>(
  submission: ClassSubmission,
  { schedule, opener }: ClassOpening,
  grade: (open: OpenSubmission) => Promise<Graded>,
): Promise<GradedRepository<Graded>> {
  const byCode = new Map<string, Graded>();
  const judge = async (open: OpenSubmission): Promise<CommitOutcome> => {
    const graded = await grade(open);
    byCode.set(open.hash, graded);
    return outcomeOf(graded.grade, open);
  };
  const { history, selected } = await examineRepository(submission, { schedule, opener }, judge);
  const commits = selected.flatMap((one) => {
    const graded = byCode.get(one.commit.code ?? '');
    return graded === undefined ? [] : { ...one, graded };
  });
  const kept = ({ commit, graded }: GradedCommit<Graded>): number =>
    pointsKept(graded.grade, commit.time, submission, schedule);
  const [best] = commits.toSorted((one, other) => kept(other) - kept(one));
  return { history, commits, best };
}

/** @param judge - Grades some code, or looks up its grade. It is called once for each hash. */
function examineRepository(
  submission: ClassSubmission,
  { schedule, opener }: ClassOpening,
  judge: (open: OpenSubmission) => Promise<CommitOutcome>,
): Promise<ExaminedRepository> {
  return withCommitSource(submission, opener, async (source) => {
    const selections = schedule.calendarsOf(submission);
    const history = await source.readHistory(selections.flat(), schedule.times);
    const outcomes = new Map<string, CommitOutcome>();
    const skeletons = new Map<string, OpenSubmission>();
    const examined = await examineCommits(history, selections, async (commit) => {
      const found = await source.open(commit);
      if (found === null) return 'unavailable';
      const { open, ...repair } = found;
      if (open.problem?.reason === TOO_MUCH) return 'excessive';
      if (open.problem === null && open.notes.includes(UNTOUCHED)) {
        skeletons.set(open.hash, open);
        return { code: open.hash, outcome: 'untouched', ...repair };
      }
      const outcome = outcomes.get(open.hash) ?? (await judge(open));
      outcomes.set(open.hash, outcome);
      return { code: open.hash, outcome, ...repair };
    });
    // The skeleton needs a grade only if the student has handed in nothing else.
    for (const { commit } of examined.selected) {
      const skeleton = skeletons.get(commit.code ?? '');
      if (skeleton !== undefined) await judge(skeleton);
    }
    return examined;
  });
}

function outcomeOf({ earned, points, labs }: Grade, { problem }: OpenSubmission): CommitOutcome {
  if (earned >= points) return 'full';
  const loading = labs.filter((lab) => unplayable({ labs: [lab] }) === null);
  if (problem !== null || loading.length === 0) return 'broken';
  return loading.length < labs.length ? 'partial' : 'loads';
}

/** Returns the points after the penalty, with the latest due date of any member and the whole budget of late days. */
function pointsKept(
  { earned, points }: Grade,
  time: string,
  submission: ClassSubmission,
  { policy, calendarsOf }: CommitSchedule,
): number {
  if (policy === null) return earned;
  const calendars = calendarsOf(submission).flat();
  const days = Math.min(...calendars.map(({ periodOf }) => periodOf(time)));
  // Nobody deducts from a commit if the platform should, so a late one counts only with a correction.
  if (policy.by === 'platform') return days === 0 ? earned : -1;
  const percent = percentKept(policy, days, policy.budgetDays);
  return afterPenalty(policy, { points: earned, possible: points }, percent);
}

/** Returns the fields of a record that say which commit was graded. */
export function commitFacts(
  submission: ClassSubmission,
  { commit }: SelectedCommit,
): UploadFacts & Pick<SubmissionRecord, 'commit'> {
  return {
    commit: commit.id,
    submitted: commit.time,
    isLate: null,
    listed: listedWithoutTimes(submission),
    earlier: [],
    later: [],
    ...(commit.original !== undefined && { isRepaired: true }),
  };
}

/** A class list can still give an extension, but a commit has its own time. */
export function listedWithoutTimes({ rows = [] }: ClassSubmission): UploadFacts['listed'] {
  return rows.map((row) => ({ ...row, submitted: null, unseen: null }));
}

/** Returns the sentences that tell the student which commit was graded. */
export function commitNotes(selected: SelectedCommit): readonly string[] {
  return [`This is the grade of ${describeGraded(selected.commit)}.`, ...describeStandIn(selected)];
}

/** Ends an examination that meets code without a stored grade. */
class NewCode extends Error {}

/** Examines a repository without grading anything. Returns `null` if it needs other code than that of these commits. */
async function examineKnown(
  submission: ClassSubmission,
  opening: ClassOpening,
  known: readonly Commit[],
): Promise<ExaminedRepository | null> {
  const outcomes = new Map(known.map(({ code, outcome }) => [code, outcome]));
  const judge = async ({ hash }: OpenSubmission): Promise<CommitOutcome> => {
    const outcome = outcomes.get(hash);
    if (outcome === undefined) throw new NewCode();
    return outcome;
  };
  return examineRepository(submission, opening, judge).catch((error: unknown) => {
    if (error instanceof NewCode) return null;
    throw error;
  });
}

export async function hasNoCommits(
  submission: ClassSubmission,
  opening: ClassOpening,
): Promise<boolean> {
  return (await examineKnown(submission, opening, []))?.history === null;
}

/**
 * Compares a repository with its stored grades. If the same commits count, returns the new fields for the record of
 * each attempt, the first attempt first. Otherwise it returns `null`.
 */
export async function unchangedCommits(
  submission: ClassSubmission,
  stored: ResultsDirectory,
  { schedule, opener }: ClassOpening,
): Promise<readonly RecordFields[] | null> {
  const main = await stored.withAttempts(await stored.read(submission.id));
  const attempts = [main, ...(main.otherAttempts ?? [])].sort(
    (one, other) => (one.attempt ?? 0) - (other.attempt ?? 0),
  );
  if (main.history === undefined || main.commit === undefined) return null;
  const examined = await examineKnown(submission, { schedule, opener }, commitsIn(main.history));
  if (examined?.history == null || examined.selected.length !== attempts.length) return null;
  const { history, selected } = examined;
  const isSame = attempts.every((attempt, at) => {
    const { id, code } = selected[at]?.commit ?? {};
    return id === attempt.commit && code === codeHashOf(attempt);
  });
  // Another due date can make another commit the best one, which has the traces.
  const kept = attempts.map(({ results, submitted }) =>
    pointsKept(results, submitted ?? '', submission, schedule),
  );
  if (!isSame || attempts[kept.indexOf(Math.max(...kept))] !== main) return null;
  return selected.map((one, at) => ({
    ...commitFacts(submission, one),
    ...(attempts[at] === main && { history }),
  }));
}
