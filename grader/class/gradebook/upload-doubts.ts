/** Decides whether a student's upload is certainly theirs, and whether a student certainly has none. */
import { shellWord } from '../../run/report/replay-hint.ts';
import type { StoredSubmission } from '../directory.ts';
import type { Person } from '../formats/person.ts';
import { isOfUnknownGroup } from '../intake/partners.ts';
import { shownName } from '../intake/unreadable.ts';
import type { Contest } from '../record.ts';
import type { UngradedSubmission } from '../ungraded.ts';
import { listedFor } from '../uploads/uploads.ts';
import { type Doubt, regradeCommand } from './doubt.ts';
import { SHOWN_MAX } from './facts.ts';
import type { GradedClass } from './grading.ts';
import type { OwnDueDate } from './late/due-dates.ts';
import { isMissing, possibleDoubles, type Student, type StudentWork } from './students.ts';
import type { ListedUpload } from './term-lists.ts';

/** Doubts the points of an upload whose owner is a guess, or whose code nobody has graded. */
export function doubtAboutUpload(
  { grading }: StudentWork,
  { id, match, unreadable }: StoredSubmission,
  earned: number,
): Doubt | null {
  if (match === 'partial') {
    return {
      cause: 'The name of the upload matches the student only in part.',
      remedy: `If it is theirs, rename it to their login, and otherwise remove it. Then run ${regradeCommand(grading, '--whole-class')}`,
      detail: id,
    };
  }
  // Some labs need no Raft, and can still have points.
  if (unreadable === null || earned > 0) return null;
  return {
    cause: 'The grader could not read the upload.',
    remedy: `Repair it, or ask for a new one. Then run ${regradeCommand(grading)}`,
    detail: unreadable,
  };
}

/**
 * Doubts the points of an upload that the student can still replace without a penalty.
 *
 * @param isForLab - False if the upload can be meant only for a lab with an earlier due date.
 */
export function doubtAboutDueDate(
  { deadline, extension }: OwnDueDate,
  { now, isForLab, isFull }: { now: number; isForLab: boolean; isFull: boolean },
): Doubt | null {
  if (now > deadline(0) || (isForLab && (extension === null || isFull))) return null;
  const remedy = 'Wait until it has passed, and regrade with the new uploads.';
  if (extension === null) return { cause: 'The lab is not due yet.', remedy };
  const detail = `${extension.text} (${extension.source})`;
  return { cause: 'The extension is still running.', remedy, detail };
}

export function incompleteGrading({ path, isWhole }: GradedClass): Doubt {
  return {
    cause: `The grading in ${path} is not complete.`,
    remedy: `Repeat its class grade or class regrade with --resume --out ${shellWord(path)}${isWhole ? '' : ', or join its shards with class merge'}.`,
  };
}

/** True if a student whom a grading does not know may still have an upload in it. */
export function mayLackStudents({ isWhole, ungraded }: GradedClass): boolean {
  return !isWhole || ungraded.some(({ people }) => people.length === 0);
}

export function ungradedUpload(grading: GradedClass, detail: string): Doubt {
  return {
    cause: 'The platform has an upload that was not graded.',
    remedy: `Download the submissions again, and run ${regradeCommand(grading)}`,
    detail,
  };
}

export type AbsenceCheck = (
  student: Student,
  grading: GradedClass,
  rows: readonly ListedUpload[],
) => Doubt | null;

/** Returns a function that doubts the 0 of a student who has no graded upload in a grading. */
export function absenceCheck(
  students: readonly Student[],
  gradings: readonly GradedClass[],
): AbsenceCheck {
  const doublesOf = possibleDoubles(students);
  const isUnclaimed = ({ match, hasUnknownMembers }: StoredSubmission): boolean =>
    match === 'none' || match === 'partial' || hasUnknownMembers === true;
  const unclaimed = new Map(gradings.map((one) => [one, one.submissions.filter(isUnclaimed)]));
  // An upload that still waits for its grade can have unclear owners too.
  const ownerless = new Set(
    students.filter(isOnlyAnId).flatMap(({ works }) => works.map((one) => one.submission)),
  );
  const isUnclear = (one: UngradedSubmission): boolean =>
    one.match === 'none' || one.match === 'partial' || isOfUnknownGroup(one) || ownerless.has(one);
  const withUnclearWaiting = gradings.filter(({ ungraded }) => ungraded.some(isUnclear));
  return (student, grading, rows) => {
    const work = student.works.find((one) => one.grading === grading);
    const record = work && 'results' in work.submission ? work.submission : null;
    const isWaiting = work === undefined ? mayLackStudents(grading) : record === null;
    if (isWaiting || withUnclearWaiting.includes(grading)) return incompleteGrading(grading);

    if (record?.contest !== undefined) return contestedUpload(grading, record.contest);
    const uploads = unclaimed.get(grading) ?? [];
    const person = work?.person ?? student.person;
    if (record?.match === 'contested' || uploads.some((one) => mayBelongTo(one, person)))
      return unclaimedUploads(grading, uploads);

    const listed = work && record ? listedFor(record, work.person) : undefined;
    const stated = [{ submitted: listed?.unseen ?? null, source: listed?.source }, ...rows];
    const unseen = stated.find(({ submitted }) => submitted !== null);
    if (unseen !== undefined)
      return ungradedUpload(grading, `${unseen.submitted} (${unseen.source})`);

    // A namesake's upload may be this student's. But if one grading has both of them, they are two people.
    const sharesGrading = (other: Student): boolean =>
      other.works.some((one) => student.works.some((own) => own.grading === one.grading));
    const ofNamesake = doublesOf(student)
      .filter((one) => !sharesGrading(one))
      .flatMap(({ works }) => works)
      .find((one) => one.grading === grading && !isMissing(one));
    if (ofNamesake === undefined) return null;
    return {
      cause: 'An upload has the name of the student, but several students do.',
      remedy: `Regrade each lab with a class list that has ids: ${regradeCommand(grading)}`,
      detail: ofNamesake.submission.id,
    };
  };
}

/** True if no grading has recorded more than the name of an ungraded upload, which can be that of any group. */
function isOnlyAnId({ works }: Student): boolean {
  return works.every(
    ({ submission }) => !('results' in submission) && submission.people.length === 0,
  );
}

/** True unless a platform's id, or the student's group, shows that an upload of unclear owners is not the student's. */
function mayBelongTo(upload: StoredSubmission, person: Person): boolean {
  const { people, exported = people, hasUnknownMembers } = upload;
  // The id in the name of a group's upload is that of the group, or of one member.
  if (hasUnknownMembers) return person.group === undefined || upload.match === 'partial';
  const isOther = (record: Person): boolean =>
    (['canvas', 'moodle'] as const).some(
      (id) => record[id] && person[id] && record[id] !== person[id],
    );
  return exported.length === 0 || !exported.every(isOther);
}

const CONTESTS: Readonly<Record<Contest['kind'], Doubt>> = {
  conflict: {
    cause: 'An upload has the ids of this student and of another one.',
    remedy: 'Correct the class list, and run',
  },
  group: {
    cause: 'These students have no upload, but may be in a group that the class list lacks.',
    remedy: "Take Moodle's grading worksheet as the class list, and run",
  },
  partner: {
    cause: "The student has no upload, and a partner's may be for both of them or not.",
    remedy:
      'Add --columns group=<heading> if each group hands in one upload, or else --columns group=none, to',
  },
  ignored: {
    cause: 'A file has the name of the student, but is no code or archive.',
    remedy: 'Pack it as a zip, or remove it. Then run',
  },
};

function contestedUpload(grading: GradedClass, { kind, upload }: Contest): Doubt {
  const { cause, remedy } = CONTESTS[kind];
  return { cause, remedy: `${remedy} ${regradeCommand(grading, '--whole-class')}`, detail: upload };
}

/** The doubt about all students without an upload. It is the same for each of them. */
function unclaimedUploads(grading: GradedClass, uploads: readonly StoredSubmission[]): Doubt {
  const names = uploads.slice(0, SHOWN_MAX).map(({ id }) => shownName(id));
  if (uploads.length > SHOWN_MAX) names.push(`${uploads.length - SHOWN_MAX} more`);
  return {
    cause: `These students have no upload, but the owners of these uploads are not all known: ${names.join(', ')}.`,
    remedy: `Add the owners or their groups to the class list, or rename or remove each upload. Then run ${regradeCommand(grading, '--whole-class')}`,
  };
}
