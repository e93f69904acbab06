/**
 * Packs the feedback into a zip for Moodle's "Upload multiple feedback files in a zip". Each file lies in a folder with
 * the number of a participant. If groups have handed in, Moodle reads each number as a group's, and gives the file to
 * all members.
 */
import { strToU8, zipSync } from 'fflate';
import { ClassError } from '../class-error.ts';
import { moodleGroupOf } from '../intake/moodle-groups.ts';
import { shownName } from '../intake/unreadable.ts';
import { grouped } from '../lists/match-rows.ts';
import type { Account } from './account.ts';
import type { Facts } from './facts.ts';
import { DIFFERENT_FEEDBACK, type FeedbackSources, writeFeedback } from './feedback.ts';
import type { StudentWork } from './students.ts';

/**
 * @param ids - The labs that the feedback covers.
 * @throws ClassError unless the results have the numbers of one assignment.
 */
export async function moodleFeedbackZip(
  all: readonly Account[],
  ids: readonly string[],
  sources: FeedbackSources,
  facts: Facts,
): Promise<Uint8Array> {
  const worksOf = ({ labs }: Account): readonly StudentWork[] =>
    labs.flatMap(({ id, work }) => (work !== null && ids.includes(id) ? work : []));
  const hasGroups = all.flatMap(worksOf).some(({ submission }) => moodleGroupOf(submission));
  /** Returns the student's folder in the zip; empty if its number is unknown. */
  const folderOf = (account: Account): string => {
    const [recipient, ...others] = worksOf(account).map((work) =>
      hasGroups ? moodleGroupOf(work.submission) : work.person,
    );
    if (others.some((other) => other?.moodle !== recipient?.moodle)) {
      throw new ClassError(
        `labs ${ids.join(' and ')} belong to several assignments, and a zip is for one; name its labs with --lab`,
      );
    }
    const { name = account.id, moodle } = recipient ?? {};
    // Underscores separate the parts of the folder's name, and a slash would begin a subfolder.
    return moodle ? `${name.replace(/[_/\\]/g, ' ')}_${moodle}_assignsubmission_file_` : '';
  };
  const readers: { account: Account; folder: string; text: string | undefined }[] = [];
  for (const account of all.filter((one) => worksOf(one).length > 0)) {
    const feedback = await writeFeedback(account, ids, sources);
    readers.push({ account, folder: folderOf(account), text: feedback?.text });
  }
  if (readers.every(({ folder }) => folder === '')) {
    throw new ClassError(
      'the results have no Moodle participant numbers; run `class regrade` with --roster <grading worksheet>',
    );
  }
  const readersOf = grouped(readers, ({ folder }) => [folder]);
  const files: Record<string, Uint8Array> = {};
  for (const { account, folder, text } of readers) {
    const name = [shownName(account.id)];
    if (text === undefined) continue;
    if (folder === '') facts.list('Not in the zip, without a number in Moodle', name);
    else if (readersOf(folder).some((other) => other.text !== text))
      facts.list(DIFFERENT_FEEDBACK, name);
    else files[`${folder}/raft-labs.txt`] = strToU8(text);
  }
  return zipSync(files);
}
