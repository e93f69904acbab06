/**
 * Packs the feedback into a zip for Canvas's "Re-Upload Submissions".
 *
 * Each file in the zip has the name of a student's upload, such as `lovelaceada_4101_9001_raft.zip`. Canvas finds the
 * upload by the two ids in that name, the user's and the attachment's (`infer_comment_context_from_filename` in its
 * abstract_assignment.rb).
 *
 * Canvas shows the file to the user's whole group. So a file is left out if it would show a student somebody else's
 * feedback. Groups can change between assignments, so each upload gets only the feedback on its own labs.
 */
import { strToU8, zipSync } from 'fflate';
import { ClassError } from '../class-error.ts';
import { isGo, isText } from '../intake/code-files.ts';
import { GROUP_MAX, isOfUnknownGroup } from '../intake/partners.ts';
import { shownName } from '../intake/unreadable.ts';
import { grouped } from '../lists/match-rows.ts';
import { type Account, isSkipped, type LabAccount } from './account.ts';
import type { Facts } from './facts.ts';
import {
  DIFFERENT_FEEDBACK,
  type Feedback,
  type FeedbackSources,
  writeFeedback,
} from './feedback.ts';
import type { StudentWork } from './students.ts';

/** The work of one student for one assignment, with its feedback. */
interface HandIn {
  /** `null` while the student's grade is in doubt. */
  readonly feedback: Feedback | null;
  readonly account: Account;
  readonly work: StudentWork;
  /** The name of the file on Canvas; empty if there is none. */
  readonly upload: string;
}

/** The last `_` of a name, if `link` follows it, as in `lovelaceada_4101_9001_links.ts`. */
const UNDERSCORE_BEFORE_LINK = /_(?=link[^_]*$)/;

/**
 * Returns the zip. The facts name each student whom it leaves out.
 *
 * @param ids - The labs that the feedback covers.
 * @throws ClassError if no submission is from Canvas.
 */
export async function canvasFeedbackZip(
  all: readonly Account[],
  ids: readonly string[],
  sources: FeedbackSources,
  facts: Facts,
): Promise<Uint8Array> {
  const handIns: HandIn[] = [];
  for (const account of all) handIns.push(...(await handInsOf(account, ids, sources)));
  if (handIns.every(({ upload }) => upload === '')) {
    throw new ClassError(
      'the results lack the names of the files on Canvas; run `class regrade` with the zip from "Download Submissions" and --only latest',
    );
  }
  const authorsOf = grouped(handIns, ({ upload }) => [upload]);
  const membersOf = grouped(handIns, (handIn) => [groupKey(handIn)]);
  const isOnCanvas = (upload: string): boolean =>
    authorsOf(upload).some(({ account }) => mayHaveUploaded(account, upload));
  const needsUpload = (lab: LabAccount): boolean =>
    ids.includes(lab.id) && !isSkipped(lab) && !isOnCanvas(uploadOf(lab.work));
  facts.list(
    'Not in the zip, without a graded upload on Canvas',
    all.filter(({ labs }) => labs.some(needsUpload)).map(({ id }) => shownName(id)),
  );

  const files: Record<string, Uint8Array> = {};
  for (const handIn of handIns.filter(({ upload }) => isOnCanvas(upload))) {
    const { account, upload, feedback } = handIn;
    if (feedback === null) continue;
    const { text } = feedback;
    const name = [shownName(account.id)];
    if (!mayShare(handIn, authorsOf(upload), membersOf(groupKey(handIn)))) {
      facts.list(DIFFERENT_FEEDBACK, name);
      continue;
    }
    // Canvas gives the file to the partners of the uploader only in a group assignment.
    const isPartnersUpload =
      authorsOf(upload).length > 1 && !upload.includes(`_${account.person.canvas}_`);
    if (isPartnersUpload) facts.list('With feedback only in a group assignment', name);
    const isZip = /\.zip$/i.test(upload);
    const opensAsText = isText(upload) || isGo(upload) || upload.endsWith('.tla');
    if (!isZip && !opensAsText)
      facts.list('With a text that Canvas names like an upload of another type', name);
    // Canvas takes a name such as `links.ts` for a web address, and ignores the file. A `-` before the name prevents
    // that.
    const fileName = upload.replace(UNDERSCORE_BEFORE_LINK, '_-');
    files[fileName] = isZip ? zipSync({ 'raft-labs.txt': strToU8(text) }) : strToU8(text);
  }
  return zipSync(files);
}

/**
 * Writes the feedback on each upload of a student. An upload that was graded into several results folders gets one
 * feedback for all its labs.
 */
async function handInsOf(
  account: Account,
  ids: readonly string[],
  sources: FeedbackSources,
): Promise<readonly HandIn[]> {
  const labs = account.labs.filter(({ id }) => ids.includes(id));
  // Labs belong together if they have the same file on Canvas or, without such a file, the same work.
  const keyOf = ({ work }: LabAccount): string | StudentWork | null => uploadOf(work) || work;
  const handIns: HandIn[] = [];
  for (const key of new Set(labs.map(keyOf))) {
    const labsOfUpload = labs.filter((lab) => keyOf(lab) === key);
    const work = labsOfUpload[0]?.work;
    if (!work) continue;
    const feedback = await writeFeedback(
      account,
      labsOfUpload.map(({ id }) => id),
      sources,
    );
    handIns.push({ feedback, account, work, upload: uploadOf(work) });
  }
  return handIns;
}

/**
 * True if the feedback may go to Canvas, because everybody who may see it there has the same text.
 *
 * @param authors - The hand-ins with the same upload.
 * @param group - The hand-ins of the student's group on the class list.
 */
function mayShare(handIn: HandIn, authors: readonly HandIn[], group: readonly HandIn[]): boolean {
  // A large group is a tutorial section, whose members share no submission.
  const members = group.length > GROUP_MAX ? [] : group;
  if ([...authors, ...members].some(({ feedback }) => feedback?.text !== handIn.feedback?.text))
    return false;
  // An upload under another name than the student's can be from a group whose members we do not know. They may see the
  // feedback on the code, but nothing personal, such as a correction.
  // `isOfUnknownGroup` is false for anybody who has a group on the class list. That group may be only a tutorial section
  // here, so we ask without it.
  const { group: _, ...withoutGroup } = handIn.account.person;
  const { exported = [] } = handIn.work.submission;
  const hasUnknownPartners =
    members.length === 0 && isOfUnknownGroup({ people: [withoutGroup], exported });
  return !(hasUnknownPartners && handIn.feedback?.isPersonal);
}

/** Identifies a group in one grading; empty for a student without a group. */
function groupKey({ work: { person, grading } }: HandIn): string {
  return person.group === undefined ? '' : `${grading.path}\n${person.group}`;
}

/** The name of a work's file on Canvas; empty if there is none. */
function uploadOf(work: StudentWork | null): string {
  if (work === null || !('results' in work.submission)) return '';
  return work.submission.canvasFile ?? '';
}

/** True if the name of a file has the student's Canvas id, or if that id is unknown. */
function mayHaveUploaded({ person: { canvas } }: Account, name: string): boolean {
  return canvas === undefined || name.includes(`_${canvas}_`);
}
