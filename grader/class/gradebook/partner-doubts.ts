/** Doubts the 0 of a student whose own repository has no work, because they may have worked in that of a partner. */
import { tutorialsIn } from '../intake/partners.ts';
import { grouped } from '../lists/match-rows.ts';
import { hasNoUpload, hasOnlySkeleton, isEmptyRepository } from '../missing-work.ts';
import { type Doubt, regradeCommand } from './doubt.ts';
import type { GradedClass } from './grading.ts';
import type { StudentWork } from './students.ts';

export type PartnerCheck = (work: StudentWork) => Doubt | null;

export function partnerCheck(gradings: readonly GradedClass[]): PartnerCheck {
  const finders = new Map(gradings.map((grading) => [grading, teamUploadFinder(grading)]));
  return ({ grading, submission, person: { group } }) => {
    if (group === undefined || !('results' in submission)) return null;
    if (!isEmptyRepository(submission) && !hasOnlySkeleton(submission)) return null;
    const upload = finders.get(grading)?.(group);
    if (upload === undefined) return null;
    return {
      cause:
        "The student's repository has no work, and a partner's may be for both of them or not.",
      remedy: `If each group hands in one repository, remove the unused ones from the download, and add --columns group=<heading>. Otherwise add --columns group=none. Then run ${regradeCommand(grading, '--whole-class')}`,
      detail: upload,
    };
  };
}

/** Returns a function that finds the name of an upload with work in a group. A tutorial section has none. */
function teamUploadFinder({
  submissions,
  ungraded,
}: GradedClass): (group: string) => string | undefined {
  const tutorials = tutorialsIn([...submissions, ...ungraded].flatMap(({ people }) => people));
  const withWork = submissions.filter((one) => !hasNoUpload(one) && !hasOnlySkeleton(one));
  const waiting = ungraded.filter(({ isMissing }) => !isMissing);
  const uploadsOf = grouped([...withWork, ...waiting], ({ people }) =>
    people.flatMap(({ group }) => group ?? []),
  );
  return (group) => (tutorials.includes(group) ? undefined : uploadsOf(group)[0]?.id);
}
