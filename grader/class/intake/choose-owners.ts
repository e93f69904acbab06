/**
 * Decides how to tell who handed in what. Usually the names of the files say it. But some exports, such as those of the
 * platform Stud.IP, contain an owner list: a CSV file with the owner of each file.
 */
import type { Person } from '../formats/person.ts';
import { skeletonFiles } from './find-raft.ts';
import { withClassList } from './list-match.ts';
import { STUD_IP } from './owner-list.ts';
import { type ClassSubmission, findSubmissions, type HandedInClass } from './submissions.ts';

/**
 * Finds the submissions of a class. If the export seems to have an owner list, it finds them twice: by that list, and
 * by the names of the files. The list could also name graders or reviewers, so it wins only if it identifies more known
 * students. In a tie, it wins only if it is Stud.IP's.
 *
 * @param list - The class list, or `null`.
 * @param earlier - The submissions of an earlier grading. Their students count as known, too.
 */
export async function handedInClass(
  source: { readonly folder: string; readonly skeleton?: string },
  list: readonly Person[] | null,
  earlier: readonly ClassSubmission[],
): Promise<HandedInClass> {
  const skeleton = source.skeleton === undefined ? undefined : await skeletonFiles(source.skeleton);
  const byList = await findSubmissions(source.folder, earlier, skeleton);
  if (byList.ownerList === '') return byList;
  const readsOwners = false;
  const byNames = await findSubmissions(source.folder, earlier, skeleton, readsOwners);
  const earlierIds = new Set(earlier.map(({ id }) => id));
  const countKnown = ({ submissions }: HandedInClass): number => {
    const matched = list === null ? [] : withClassList(submissions, list).submissions;
    const onList = matched.filter(({ attempts, match }) => attempts.length > 0 && match !== 'none');
    return onList.length + submissions.filter(({ id }) => earlierIds.has(id)).length;
  };
  const lead = countKnown(byList) - countKnown(byNames);
  const listWins = lead > 0 || (lead === 0 && byList.ownerList === STUD_IP);
  const [winner, loser] = listWins ? [byList, byNames] : [byNames, byList];
  loser.close();
  return winner;
}
