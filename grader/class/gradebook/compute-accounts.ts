/**
 * Computes the account of each student: the steps from the stored results to the points in each lab, or to a doubt.
 *
 * 1. `studentsOf` joins the submissions of each student across the results folders ("gradings").
 * 2. `storedLab` applies the course's weights and the cap. `upload-doubts.ts` checks that these points are the
 *    student's, and that a 0 for a missing upload is true.
 * 3. `afterLateDays` spends the budget of late days, and subtracts the penalty.
 * 4. `withBestAttempts` repeats steps 2 and 3 for each attempt of a student, and keeps the best. `withBestCommits`
 *    does that for the commits of a repository.
 * 5. `afterCorrections` applies the instructor's corrections.
 */
import { extraCreditOf } from '../../grade/course/course.ts';
import { ClassError } from '../class-error.ts';
import type { StoredSubmission } from '../directory.ts';
import type { Person } from '../formats/person.ts';
import { shownName } from '../intake/unreadable.ts';
import type { Correction } from '../lists/correction-list.ts';
import type { NamedPerson } from '../lists/match-rows.ts';
import type { TimeList, TimeRow } from '../lists/time-list.ts';
import type { StoredList } from '../term-file/format.ts';
import { listedFor } from '../uploads/uploads.ts';
import { doubtAboutAbsence } from './absence.ts';
import type { Account, AccountStep, LabAccount } from './account.ts';
import { withBestAttempts } from './best-attempt.ts';
import { type ChoiceRules, labsToImportAgain, withBestCommits } from './commits/best-commits.ts';
import { afterCorrections, assignCorrections } from './corrections.ts';
import { STILL_OPEN } from './doubt.ts';
import type { Facts } from './facts.ts';
import type { GradedClass } from './grading.ts';
import { type DueDates, NO_DUE_DATE, readDueDates, readExtensions } from './late/due-dates.ts';
import { afterLateDays, type StudentCalendar } from './late/late.ts';
import type { LatePolicy } from './late/late-policy.ts';
import { termListsOf } from './late/listed-times.ts';
import {
  type ClassDueDate,
  type DueDateRow,
  otherClassDate,
  studentDueDate,
} from './late/platform-due.ts';
import { doubtAboutNewer } from './late/upload-time.ts';
import { withJoiners } from './names.ts';
import { type PartnerCheck, partnerCheck } from './partner-doubts.ts';
import { type Scoring, storedLab } from './stored-lab.ts';
import { isMissing, type Student, type StudentWork, studentsOf, uploadOf } from './students.ts';
import type { WantedColumn } from './targets.ts';
import { type ListedUpload, listedUploads, type TermList } from './term-lists.ts';
import {
  type AbsenceCheck,
  absenceCheck,
  doubtAboutDueDate,
  doubtAboutUpload,
} from './upload-doubts.ts';

/** Everything that the grades depend on. */
export interface Gradebook extends Scoring {
  readonly gradings: readonly GradedClass[];
  /** The labs that the command returns. The others can still use the budget of late days. */
  readonly selected: readonly string[];
  readonly policy: LatePolicy | null;
  /** The text of `--due`. */
  readonly due: string | undefined;
  readonly lists: readonly TimeList[];
  readonly corrections: readonly Correction[];
  /** The present time, in milliseconds. Nobody gets 0 while they can still hand in. */
  readonly now: number;
  readonly known?: KnownFacts;
  /** Returns the ids of the students whose labs are needed. The other accounts have no labs. By default, all have them. */
  readonly needed?: ((students: readonly Student[]) => readonly string[]) | undefined;
}

/** The facts from the term and from the platform's export. */
export interface KnownFacts {
  readonly lists: readonly StoredList[];
  /** The people in the exports. Some have joined the class after the gradings. */
  readonly people: readonly Person[];
  /** The students whom the options name. */
  readonly names: readonly string[];
  /** The course's columns, under their titles in the export. */
  readonly columns: readonly WantedColumn[];
  /** The labs of `--lab`. */
  readonly named: readonly string[];
}

/**
 * Returns the accounts, and the term's lists with those of the command. It reads no file, and changes nothing.
 *
 * @throws ClassError if the inputs contradict each other, or if a due date is missing.
 */
export function computeAccounts(
  book: Gradebook,
  facts: Facts,
): { readonly accounts: readonly Account[]; readonly lists: readonly TermList[] } {
  const { gradings, selected, policy, due } = book;
  const course = book.course?.course ?? null;
  const columns = course?.columns ?? [];
  const ids = [...new Set(gradings.flatMap(({ labs }) => labs))].sort();
  const {
    lists: stored = [],
    people = [],
    named = [],
    columns: titled = columns,
  } = book.known ?? {};
  const students = withJoiners(studentsOf(gradings), { people, rows: namingRows(book) });
  const dates = readDueDates(gradings, { policy, due, course }, facts);
  const context = { gradings, selected, named, dates, columns: titled, facts };
  const all = termListsOf({ given: book.lists, stored }, context);
  const { rowsOf, lists } = listedUploads(all, students, facts);
  stateIgnoredTimes(lists, facts);
  const extensionOf = readExtensions(students, policy);
  const correctionsOf = assignCorrections(book.corrections, { students, gradings }, facts);
  const term: TermContext = {
    book,
    dates,
    rowsOf,
    classDates: new Map(lists.map((list) => [list.stored.hash, classDateIn(list, dates)])),
    checkAbsence: absenceCheck(students, gradings),
    checkPartners: partnerCheck(gradings),
    extraCredit: extraCreditOf(course),
    possible: new Map(ids.map((id) => [id, possiblePoints(id, students, book)])),
  };
  const withoutResults = [
    ...new Set([...(course?.labs ?? []).map(({ id }) => id), ...dates.keys()]),
  ].filter((id) => !ids.includes(id) && !term.extraCredit.includes(id));

  const needed = book.needed?.(students);
  const accounts = students.map((student) => {
    if (needed?.includes(student.id) === false) return { ...student, labs: [] };
    const corrections = correctionsOf(student);
    const calendar: StudentCalendar = {
      // A commit has its own time, whatever a list says.
      rowsOf: ({ grading, commit }) => (commit === undefined ? rowsOf(student, grading) : []),
      dueIn: (lab) =>
        studentDueDate(
          dates.get(lab) ?? NO_DUE_DATE,
          extensionOf(student, lab),
          listedRows(student, lab, term),
        ),
      isSettled: (lab) => corrections.some((row) => row.lab === lab && row.isTotal),
    };
    const labsOf = (works: readonly StudentWork[]): readonly LabAccount[] => {
      const begun = ids.map((id) => beginLab(works, id, { student, calendar, term }));
      return policy === null || policy.by === 'platform'
        ? begun
        : afterLateDays(begun, calendar, { policy, dates, withoutResults });
    };
    const rules: ChoiceRules = {
      ...{ policy, dates, extraCredit: term.extraCredit },
      dueIn: calendar.dueIn,
      labsOf: (works) => withBestAttempts(works, dates, labsOf),
    };
    const labs = withBestCommits(student.works, rules);
    for (const id of labsToImportAgain(labs, { works: student.works, selected }, rules))
      facts.list(`Import lab ${id} again, because its late days have gone to this lab`, [
        shownName(student.id),
      ]);
    return { ...student, labs: labs.map((lab) => afterCorrections(lab, corrections)) };
  });
  return { accounts, lists };
}

/** Returns everything in which the instructor names a student. */
function namingRows({ corrections, policy, course, known }: Gradebook): readonly NamedPerson[] {
  const kept = (course?.course.keep ?? []).map(({ student }) => student);
  const names = [...Object.keys(policy?.extensions ?? {}), ...kept, ...(known?.names ?? [])];
  return [...corrections, ...names.map((id) => ({ id, person: {} }))];
}

/** The facts that all students share. */
interface TermContext {
  readonly book: Gradebook;
  readonly dates: DueDates;
  readonly rowsOf: (student: Student, grading: GradedClass) => readonly ListedUpload[];
  /** See `otherClassDate`. The keys are the hashes of the lists. */
  readonly classDates: ReadonlyMap<string, ClassDueDate | null>;
  readonly checkAbsence: AbsenceCheck;
  readonly checkPartners: PartnerCheck;
  readonly extraCredit: readonly string[];
  /** The points for a full score in each lab, for the students without results. */
  readonly possible: ReadonlyMap<string, number>;
}

function possiblePoints(lab: string, students: readonly Student[], scoring: Scoring): number {
  for (const work of students.flatMap(({ works }) => works)) {
    const stored = storedLab(work, lab, scoring);
    if (stored !== null) return stored.possible;
  }
  return 0;
}

function stateIgnoredTimes(lists: readonly TermList[], facts: Facts): void {
  for (const { path, submissions } of lists.flatMap(({ gradings }) => gradings)) {
    if (submissions.some(({ commit }) => commit !== undefined))
      facts.state(
        `The repositories in ${path} have the times of their commits, and not of a list.`,
      );
  }
}

function classDateIn({ stored, gradings }: TermList, dates: DueDates): ClassDueDate | null {
  const due = dates.get(gradings[0]?.labs[0] ?? '');
  return due === undefined || stored.kind === 'table' ? null : otherClassDate(stored.rows, due);
}

/** Returns a student's rows about a lab: in the class list of its grading, and in the lists of times. */
function listedRows(
  student: Student,
  lab: string,
  { book, rowsOf, classDates }: TermContext,
): readonly (DueDateRow & Pick<TimeRow, 'isDraft' | 'isReopened'>)[] {
  return book.gradings
    .filter(({ labs }) => labs.includes(lab))
    .flatMap((grading) => {
      const { submission, person = {} } =
        student.works.find((one) => one.grading === grading) ?? {};
      const recorded = submission && 'results' in submission && listedFor(submission, person);
      const rows = rowsOf(student, grading).filter(({ isOfPartner }) => !isOfPartner);
      // The term has the worksheet of the grading, or a later one.
      const isReplaced = rows.some(({ list }) => list.kind === 'worksheet');
      const listed = rows.map((row) => ({
        ...row,
        submitted: row.stated,
        classDate: classDates.get(row.list.hash) ?? null,
      }));
      return [...(recorded && !isReplaced ? [recorded] : []), ...listed];
    });
}

/** Returns the account of a lab before late days and corrections. */
function beginLab(
  works: readonly StudentWork[],
  id: string,
  { student, calendar, term }: { student: Student; calendar: StudentCalendar; term: TermContext },
): LabAccount {
  const { book } = term;
  const work = workFor(id, { ...student, works });
  const upload = uploadOf(work);
  const stored = work && storedLab(work, id, book);
  const gradings = book.gradings.filter(({ labs }) => labs.includes(id));
  const missing: AccountStep = {
    kind: 'missing',
    text: 'No submission was found, so the lab adds 0 to a sum of labs.',
    source: gradings.map(({ path }) => path).join(', '),
  };
  const { points = 0, grade = null, possible = term.possible.get(id) ?? 0 } = stored ?? {};
  const steps = [...(stored?.steps ?? (work === null ? [missing] : []))];
  const listed = listedRows(student, id, term);
  const draft = upload && listed.at(-1);
  if (draft?.isDraft)
    steps.unshift({ kind: 'draft', text: 'The upload is a draft.', source: draft.source });

  const due = term.dates.get(id);
  const doubts =
    work !== null && upload !== null
      ? [
          work.commit?.doubt,
          doubtAboutUpload(work, upload, points),
          // A newer upload can have better code.
          points < possible
            ? doubtAboutNewer({ work, record: upload, rows: calendar.rowsOf(work) }, due?.zone)
            : null,
        ]
      : gradings.map((one) => term.checkAbsence(student, one, term.rowsOf(student, one)));
  // An upload for several labs can be meant only for the one that is due first.
  const isForEarlierDate = work?.grading.labs.some(
    (lab) => (term.dates.get(lab)?.time ?? Infinity) < (due?.time ?? -Infinity),
  );
  const { now, policy } = book;
  // A student who has only joined the class is in no download.
  const grading = student.works.length > 0 ? (work?.grading ?? gradings[0]) : undefined;
  const rows = work === null ? [] : calendar.rowsOf(work);
  const isReopened = listed.some((row) => row.isReopened);
  const early =
    upload === null || (due !== undefined && hasNotBegun(work, points))
      ? doubtAboutAbsence(calendar.dueIn(id), { policy, now, grading, rows, isReopened })
      : doubtAboutDueDate(calendar.dueIn(id), {
          now,
          isForLab: !isForEarlierDate,
          isFull: points >= possible,
        });
  const isExtraCredit = term.extraCredit.includes(id);
  // Extra credit that may still come holds back no grade. A later import adds it.
  const aboutTime = isExtraCredit && early === STILL_OPEN ? null : early;
  const doubt = doubts.find(Boolean) ?? (work && term.checkPartners(work)) ?? aboutTime;
  return {
    ...{ id, possible, steps, points: doubt ?? points, work, grade, isExtraCredit },
    ...{ days: 0, percent: 100, penalty: 0 },
    isMarkedLate: upload !== null && isMarkedLate(upload, rows),
  };
}

/**
 * True for a repository that may have no work for a lab yet. It exists before the student hands in anything, with the
 * skeleton or with earlier labs. A stated time of the download tells whether its 0 points are final.
 */
function hasNotBegun(work: StudentWork | null, points: number): boolean {
  if (work?.commit === undefined) return false;
  return work.commit.isUntouched || (points === 0 && work.grading.downloadedAt !== undefined);
}

/** True if the platform calls an upload late. Its newest worksheet counts before its download. */
function isMarkedLate(upload: StoredSubmission, rows: readonly ListedUpload[]): boolean {
  const row = rows.findLast(({ list, isOfPartner }) => list.kind === 'worksheet' && !isOfPartner);
  // Code that was on time keeps `isLate: false` if the student hands it in again. Canvas still deducts.
  const isLateFile = upload.isLate === true || /_late_\d+_\d+_/i.test(upload.canvasFile ?? '');
  return row?.lateBy ? row.lateBy.length > 0 : isLateFile;
}

/**
 * Returns a student's work for a lab. Several gradings can have the lab, such as those of two sections.
 *
 * @throws ClassError if two of them have a grade for the student.
 */
function workFor(lab: string, { id, works }: Student): StudentWork | null {
  const all = works.filter(({ grading }) => grading.labs.includes(lab));
  const [first, second] = all.filter(({ submission }) => 'results' in submission);
  if (first !== undefined && second !== undefined) {
    throw new ClassError(
      `${shownName(id)} has two grades for lab ${lab}, in ${first.grading.path} and ${second.grading.path}; name only one of the results`,
    );
  }
  // One grading can say that nothing was handed in, while another has an upload that waits for its grade.
  return all.find((work) => !isMissing(work)) ?? first ?? null;
}
