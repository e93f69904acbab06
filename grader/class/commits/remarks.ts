/** Says what is unusual about the commits of a graded repository, in the report and in the last lines of a grading. */
import { remark } from '../intake/cohort-remarks.ts';
import type { SubmissionRecord } from '../record.ts';
import { commitsIn, type Gap, isUsable } from './history.ts';

const GAP_TEXTS: Readonly<Record<Gap, string | null>> = {
  shallow: 'the clone is shallow, and may lack the commit that counts',
  damaged: 'the clone is damaged, or lacks files of its commits',
  long: 'the history exceeds a limit, and was read only in part',
  trimmed: null,
};

export function concernsAboutCommits({ history, commit }: SubmissionRecord): readonly string[] {
  if (history === undefined) return [];
  const examined = commitsIn(history).filter(({ outcome }) => outcome !== undefined);
  const graded = examined.find(({ id }) => id === commit);
  const hasLaterBroken = examined.some(
    ({ outcome, time }) =>
      (outcome === 'broken' || outcome === 'partial') &&
      graded &&
      isUsable(graded) &&
      time > graded.time,
  );
  const isRemoved = graded !== undefined && !history.branch.includes(graded);
  const hasOnlyLateWork =
    graded?.outcome === 'untouched' &&
    history.gap === undefined &&
    history.branch[0]?.outcome === undefined;
  // Each item is a text if the concern applies.
  const concerns = [
    history.gap !== undefined && GAP_TEXTS[history.gap],
    examined.some(({ original }) => original) && 'uncommitted changes count as your repair',
    commitsIn(history).some(({ original, outcome }) => original && !outcome) &&
      'your repair is of a commit that does not count; check out one that does, and repair that',
    history.hasOtherCheckout && 'another branch is checked out, but the default branch counts',
    hasLaterBroken && 'an earlier commit counts, and a later one does not load',
    hasOnlyLateWork &&
      'only the skeleton was committed in time, and the later commits do not count',
    isRemoved && 'the graded commit is no longer on the default branch',
    examined.some(({ lackedAt }) => lackedAt) &&
      'a commit claims to be older than a download that lacked it',
  ];
  return concerns.filter((concern) => typeof concern === 'string');
}

/** Returns a line for each concern, with its submissions. */
export function commitLines(
  all: readonly (SubmissionRecord & { readonly id: string })[],
): readonly string[] {
  const found = all.flatMap((one) =>
    concernsAboutCommits(one).map((text) => ({ text, id: one.id })),
  );
  return [...Map.groupBy(found, ({ text }) => text)].flatMap(([text, members]) =>
    remark(
      `${text.charAt(0).toUpperCase()}${text.slice(1)}`,
      members.map(({ id }) => id),
    ),
  );
}
