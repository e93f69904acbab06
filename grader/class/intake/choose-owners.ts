/** Decides whether a list in an export, or the names of its files, say who handed in what. */
import type { Person } from '../formats/person.ts';
import { skeletonFiles } from './find-raft.ts';
import { withClassList } from './list-match.ts';
import { STUD_IP } from './owner-list.ts';
import { type ClassSubmission, findSubmissions, type HandedInClass } from './submissions.ts';

/**
 * Finds the submissions. A list beside them can also name graders or reviewers. So it counts only if it identifies more
 * known students than the names of the files do. In a tie, only that of Stud.IP counts.
 */
export async function handedInClass(
  source: { readonly folder: string; readonly skeleton?: string },
  list: readonly Person[] | null,
  earlier: readonly ClassSubmission[],
): Promise<HandedInClass> {
  const skeleton = source.skeleton === undefined ? undefined : await skeletonFiles(source.skeleton);
  const listed = await findSubmissions(source.folder, earlier, skeleton);
  if (listed.ownerList === '') return listed;
  const named = await findSubmissions(source.folder, earlier, skeleton, false);
  const earlierIds = new Set(earlier.map(({ id }) => id));
  const known = ({ submissions }: HandedInClass): number => {
    const matched = list === null ? [] : withClassList(submissions, list).submissions;
    const onList = matched.filter(({ attempts, match }) => attempts.length > 0 && match !== 'none');
    return onList.length + submissions.filter(({ id }) => earlierIds.has(id)).length;
  };
  const lead = known(listed) - known(named);
  const isListed = lead > 0 || (lead === 0 && listed.ownerList === STUD_IP);
  (isListed ? named : listed).close();
  return isListed ? listed : named;
}
