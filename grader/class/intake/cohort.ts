/**
 * Finds the cohort, which is everybody in a class: the submissions, and the people on the class list who handed in
 * nothing.
 *
 * The submissions come from an export, the folder or archive that a course platform offers for download. In a regrade,
 * those of the earlier grading join them.
 */

import { ClassError } from '../class-error.ts';
import type { Person } from '../formats/person.ts';
import { grouped } from '../lists/match-rows.ts';
import { allIds } from '../upgrade/former-ids.ts';
import { orderInExport } from '../uploads/upload-order.ts';
import { type ListedFacts, minuteOf } from '../uploads/uploads.ts';
import { handedInClass } from './choose-owners.ts';
import { layoutRemarks, matchRemarks, remark } from './cohort-remarks.ts';
import { isKnownTime } from './folder-times.ts';
import {
  isListedAs,
  type ListMatching,
  tidied,
  withClassList,
  withoutReplaced,
} from './list-match.ts';
import { moodleGroupOf } from './moodle-groups.ts';
import { isSamePerson, keysOf } from './people.ts';
import { isEmptyClone } from './repositories/clones.ts';
import { withListedOwners } from './repositories/owners.ts';
import {
  type Attempt,
  type ClassSubmission,
  type HandedInClass,
  isRepository,
} from './submissions.ts';
import { shownName } from './unreadable.ts';

/** The location of a class, and the settings for finding its submissions. */
export interface ClassSource {
  /** The folder or archive that contains all submissions. */
  readonly folder: string;
  /** The class list, or `null`. */
  readonly list: readonly Person[] | null;
  /** The staff on that list. Their repositories are no submissions. */
  readonly staff?: readonly Person[] | undefined;
  /** The times and due dates on that list, if it has any. */
  readonly rows?: readonly ListedFacts[] | undefined;
  /** True if the groups of the list hand in together, whatever the names of the uploads suggest. */
  readonly hasTeams?: boolean;
  /** The attempt that counts, if an export has more than one. */
  readonly attempt: 'last' | 'best';
  /** The folder of the skeleton. */
  readonly skeleton?: string;
}

export interface Cohort {
  /** Sorted by id. */
  readonly submissions: readonly ClassSubmission[];
  /** Lines about ignored files, and about submissions from people who are not on the class list. */
  readonly remarks: readonly string[];
  /** True if the export says nothing about who is missing now: it has only some uploads, or is an older download. */
  readonly isPartial: boolean;
  /** Returns the cohort in which these submissions of the export give way to the earlier ones that they replace. */
  without(outdated: readonly ClassSubmission[]): Cohort;
  /** Closes the archive with the submissions. */
  close(): void;
}

/** The grading that a regrade builds on. */
export interface EarlierCohort {
  /** Each stays, unless its students have a new one. */
  readonly submissions: readonly ClassSubmission[];
  /** The rows that count if the new class list has none. */
  readonly rows?: readonly ListedFacts[];
  /** Keeps none of the submissions. They then only tell the times of unchanged and of replaced code. */
  readonly isWholeClass?: boolean;
}

/**
 * Finds the submissions in the export, matches them to the class list, and chooses the attempts to grade.
 *
 * @param begun - The submissions that a resumed grading has left ungraded. They stay like those of an earlier one.
 * @throws ClassError if there are no submissions, or if the last attempt of one is unknown.
 */
export async function findCohort(
  source: ClassSource,
  earlier: EarlierCohort = { submissions: [] },
  begun: readonly ClassSubmission[] = [],
): Promise<Cohort> {
  const list = source.list === null ? null : tidied(source.list);
  const handedIn = await handedInClass(
    source,
    list,
    earlier.isWholeClass ? [] : earlier.submissions,
  );
  const without = (outdated: readonly ClassSubmission[]): Cohort => ({
    ...cohortOf(handedIn, { ...source, list }, { ...earlier, begun, outdated }),
    without,
    close: handedIn.close,
  });
  try {
    refuseUnclear(handedIn, source);
    return without([]);
  } catch (error) {
    handedIn.close();
    throw error;
  }
}

/** Refuses a class in which no submission matches the class list. Everybody would have handed in nothing. */
export function refuseUnmatched({ submissions, remarks }: Cohort, folder: string): void {
  const uploads = submissions.filter(
    ({ attempts, isUngraded }) => attempts.length > 0 || isUngraded,
  );
  if (uploads.some(({ match }) => match !== 'none')) return;
  const advice = `no submission in ${folder} matches a student on the class list; give --roster the list of this assignment, or name its columns with --columns`;
  throw new ClassError([advice, ...remarks].join('\n'));
}

function refuseUnclear({ submissions }: HandedInClass, { folder, attempt }: ClassSource): void {
  if (submissions.length === 0) {
    throw new ClassError(
      `no submissions found in ${folder}; it must contain a folder or archive for each`,
    );
  }
  for (const { id, attempts } of attempt === 'last' ? submissions : []) {
    const time = attempts.find(
      ({ submitted }) => submitted !== null && !isKnownTime(submitted),
    )?.submitted;
    if (attempts.length < 2 || !time) continue;
    throw new ClassError(
      `the last attempt of ${shownName(id)} is unknown, because the time "${shownName(time)}" cannot be read; export the submissions in English, remove the earlier attempts, or add --attempt best`,
    );
  }
}

function cohortOf(
  handedIn: HandedInClass,
  source: ClassSource,
  earlier: EarlierCohort & Readonly<Record<'begun' | 'outdated', readonly ClassSubmission[]>>,
): Pick<Cohort, 'submissions' | 'remarks' | 'isPartial'> {
  const { list, hasTeams = false } = source;
  const { begun, isWholeClass, outdated } = earlier;
  const outdatedIds = new Set(outdated.map(({ id }) => id));
  const uploads = handedIn.submissions.filter(({ id }) => !outdatedIds.has(id));
  const { found, ofStaff } = withListedOwners(uploads, list ?? [], source.staff ?? []);
  const staying = outdated.flatMap((one) => gradedInsteadOf(one, earlier.submissions));
  // Maps the ids of the new submissions to them, including the ids that an earlier release gave them.
  const current = new Map(
    found.flatMap((one) => allIds(one, earlier.submissions).map((id) => [id, one])),
  );
  // Adds the earlier submissions whose ids the new export lacks.
  const kept = new Map(
    [...begun, ...(isWholeClass ? [] : earlier.submissions), ...staying].map((one) => [
      one.id,
      one,
    ]),
  );
  const all = [...found, ...[...kept.values()].filter(({ id }) => !current.has(id))];
  all.sort((one, other) => (one.id < other.id ? -1 : 1));
  const matching: ListMatching =
    list === null
      ? { submissions: withoutReplaced(all), partners: [], conflicts: [], isOtherAssignment: false }
      : withClassList(all, list, { hasTeams, ignored: handedIn.ignored });

  const hasOwnRows = source.rows !== undefined && !matching.isOtherAssignment;
  const rowsOf = rowFinder(hasOwnRows ? source.rows : earlier.rows, handedIn.rows);
  const matchedEarlier =
    list === null
      ? earlier.submissions
      : withClassList(earlier.submissions, list, { hasTeams }).submissions;
  const replacedBy = replacedFinder(matchedEarlier, current);
  const submissions = matching.submissions.map((one) => {
    const replaced = replacedBy(one);
    const records = replaced.flatMap(({ attempts }) =>
      attempts.flatMap(({ record }) => record ?? []),
    );
    const rows = rowsOf(one);
    const counting = isRepository(one)
      ? withStoredAttempts(one, replaced.at(-1))
      : withCountingAttempts(one, isWholeClass ? [] : replaced, source.attempt);
    return {
      ...counting,
      ...(rows.length > 0 && { rows }),
      ...(records.length > 0 && { records }),
    };
  });
  const keptIds = submissions
    .filter(({ isEarlier, isUngraded }) => isEarlier && !isUngraded)
    .map(({ id }) => id)
    .filter((id) => !staying.some((one) => one.id === id));
  const isLinked =
    earlier.submissions.length > 0 || submissions.every((one) => !moodleGroupOf(one));
  const remarks = [
    ...layoutRemarks(handedIn),
    ...remark('Not graded, because the class list calls them staff', ofStaff),
    ...remark('Kept from the earlier grading; --whole-class drops them', keptIds),
    ...remark(
      'The download has an upload that a newer one or a repair has replaced, so the graded code stays',
      [...outdatedIds],
    ),
    ...(source.rows !== undefined && !isLinked ? [UNLINKED] : []),
    ...(source.rows !== undefined && !hasOwnRows ? [OF_OTHER_ASSIGNMENT] : []),
    ...matchRemarks(matching, list, handedIn),
  ];
  const isPartial = lacksMost(submissions, keptIds) || outdated.some(isOlderUpload);
  return { submissions, remarks, isPartial };
}

/** A whole download can lack some uploads too, such as those of students who have left, or of reopened attempts. */
function lacksMost(submissions: readonly ClassSubmission[], keptIds: readonly string[]): boolean {
  const uploads = submissions.filter(
    ({ attempts, rows = [] }) => attempts.length > 0 && !rows.some(({ isReopened }) => isReopened),
  );
  const kept = new Set(keptIds);
  const lacking = uploads.filter(({ id }) => kept.has(id)).length;
  return lacking > 0 && lacking >= uploads.length / 2;
}

function isOlderUpload({ attempts, records = [] }: ClassSubmission): boolean {
  const [attempt, record] = [attempts.at(-1), records.at(-1)];
  return (
    attempt !== undefined && record !== undefined && orderInExport(attempt, record) === 'older'
  );
}

const OF_OTHER_ASSIGNMENT =
  'The class list is the worksheet of another assignment, so its times and extensions do not count.';

const UNLINKED =
  'The folders of groups have no participant numbers, so nothing shows that the worksheet and the download are from the same assignment. Check that.';

/** Returns the earlier submissions that stay in place of an outdated upload. */
function gradedInsteadOf(
  { attempts, records = [] }: ClassSubmission,
  earlier: readonly ClassSubmission[],
): readonly ClassSubmission[] {
  const outdated = attempts.at(-1);
  // After an extension, Canvas no longer marks the original of a repair as late.
  const withNewMark = (attempt: Attempt): Attempt =>
    outdated && attempt.record?.isRepaired && orderInExport(outdated, attempt.record) === 'same'
      ? { ...attempt, isLate: outdated.isLate }
      : attempt;
  return earlier
    .filter((one) => one.attempts.some(({ record }) => record && records.includes(record)))
    .map((one) => ({ ...one, attempts: one.attempts.map(withNewMark) }));
}

/** The texts by which a person can be looked up. The caller must still compare what it finds. */
function lookUpKeys(person: Person): readonly string[] {
  return [...keysOf(person).ids, person.name].filter((key) => key !== undefined);
}

/**
 * Returns a function that finds the row of each student of a submission. Of several rows, the latest counts.
 *
 * @param exported - The rows of the export. They have only due dates, which replace those of the other rows.
 */
function rowFinder(
  rows: readonly ListedFacts[] | undefined,
  exported: readonly ListedFacts[],
): (submission: ClassSubmission) => readonly ListedFacts[] {
  const withKey = grouped([...(rows ?? []), ...exported], ({ person }) => lookUpKeys(person));
  const isExported = new Set(exported);
  const minute = ({ submitted }: ListedFacts): number => minuteOf(submitted) || 0;
  return ({ people, match }) =>
    (match === 'none' ? [] : people).flatMap((person) => {
      const own = lookUpKeys(person)
        .flatMap(withKey)
        .filter((row) => isListedAs(person, row.person));
      const { dues, source } = own.find((row) => isExported.has(row)) ?? {};
      const [latest] = own.sort((one, other) => minute(other) - minute(one));
      return latest === undefined
        ? []
        : { ...latest, person, ...(dues && source && { dues, source }) };
    });
}

/**
 * Returns a function that finds the earlier submissions that a new one replaces: the one with its id, and any other of
 * its students that has no successor.
 *
 * @param current - The new submissions by their ids, also by former ones.
 */
function replacedFinder(
  earlier: readonly ClassSubmission[],
  current: ReadonlyMap<string, ClassSubmission>,
): (submission: ClassSubmission) => readonly ClassSubmission[] {
  const succeededBy = grouped(earlier, ({ id }) => [current.get(id)?.id ?? '']);
  const orphans = earlier.filter(({ id }) => !current.has(id));
  const withKey = grouped(orphans, ({ people }) => people.flatMap(lookUpKeys));
  return (one) => {
    const near = one.isEarlier ? [] : one.people.flatMap(lookUpKeys).flatMap(withKey);
    return [...new Set([...near.filter((old) => shareStudent(old, one)), ...succeededBy(one.id)])];
  };
}

/** True if a student surely has a part in both submissions. */
function shareStudent(one: ClassSubmission, other: ClassSubmission): boolean {
  if (one.match === 'partial' || other.match === 'partial') return false;
  return one.people.some((person) => other.people.some((known) => isSamePerson(person, known)));
}

function withStoredAttempts(
  repository: ClassSubmission,
  earlier: ClassSubmission | undefined,
): ClassSubmission {
  if (earlier?.isUngraded) return repository;
  const storedAttempts = earlier?.attempts ?? [];
  const { clone, attempts } = repository;
  const isEmpty =
    clone !== undefined &&
    isEmptyClone(clone) &&
    storedAttempts.every(({ isEmptyRepository }) => isEmptyRepository);
  const asEmpty = (attempt: Attempt): Attempt => ({ ...attempt, isEmptyRepository: true });
  return { ...repository, storedAttempts, attempts: isEmpty ? attempts.map(asEmpty) : attempts };
}

/**
 * Keeps the attempts to grade: only the last one, or all of them for the choice `best`.
 *
 * The last attempt also gets the field `before`, with the attempts to try if it has no Raft. These are the other
 * attempts of the export, and then those of an earlier grading.
 *
 * @param replaced - The submissions of the same students in an earlier grading.
 */
function withCountingAttempts(
  submission: ClassSubmission,
  replaced: readonly ClassSubmission[],
  choice: ClassSource['attempt'],
): ClassSubmission {
  const last = submission.attempts.at(-1);
  if (last === undefined) return submission;
  const others = submission.attempts.slice(0, -1);
  const before = [...replaced.flatMap(({ attempts }) => attempts), ...others].reverse();
  // A fix that came by email has no file on Canvas, so its feedback returns under the name of the earlier upload.
  const { canvasFile = replaced[0]?.canvasFile } = submission;
  if (choice === 'last') return { ...submission, canvasFile, attempts: [{ ...last, before }] };
  // A new export may lack attempts that were graded before. Those that are older than its first attempt are added.
  // Without times, an attempt that was on time is older than a late one.
  const first = others[0] ?? last;
  const older = replaced
    .flatMap(({ attempts }) => attempts)
    .filter(({ submitted, isLate }) =>
      submitted !== null && first.submitted !== null
        ? submitted < first.submitted
        : isLate === false && first.isLate,
    );
  return { ...submission, canvasFile, attempts: [...older, ...others, { ...last, before }] };
}
