/**
 * The gradebook's handling of what earlier releases wrote.
 *
 * Some results folders lack facts or have wrong ones. The gradebook fills in what it can, and warns of the rest.
 *
 * Comments in Moodle's worksheet had other forms, which the kit still recognizes as its own. Up to release 0.9.0, their
 * losses had no brackets. Up to 0.14.0, they had no last sentence with the grade.
 */
import type { StoredSubmission } from '../directory.ts';
import { foreignNumbers, moodleGroupOf } from '../intake/moodle-groups.ts';
import { printable } from '../intake/unreadable.ts';
import { grouped } from '../lists/match-rows.ts';
import type { UngradedSubmission } from '../ungraded.ts';
import type { Remarks } from './remarks.ts';

/**
 * The losses of a lab in a comment without brackets: a number of points, some words, and an ending such as
 * `: 2A.3 broke a safety rule.` or ` for harmless rules (allowed-steps).`
 */
export const OLD_LOSSES =
  / [\d.]+ points?, [\w .]+?(: \S+ broke a safety rule| for harmless rules( \([\w ,-]+\))?)\./;

/** Without brackets, the end of an error's text is unknown. So only this fixed text is recognized. */
export const OLD_LOADING_ERROR =
  /(This submission|Labs? [\w, ]+?) cannot be graded: nothing was handed in\./;

/**
 * Warns of submissions that may count for the wrong student. Kits up to 0.7.0 gave the submission of a Moodle group to
 * the participant with the group's number.
 */
export function warnOfGroupNumbers(
  path: string,
  all: readonly StoredSubmission[],
  remarks: Remarks,
): void {
  const withoutGroup = all.filter((one) => moodleGroupOf(one) === undefined);
  // The Moodle numbers that have another name in the export of the uploads than on the class list.
  const foreign = foreignNumbers(
    withoutGroup.flatMap(({ exported = [] }) => exported),
    withoutGroup.flatMap(({ people }) => people),
  );
  remarks.warn(
    `${path} takes the number of a Moodle group for a participant's, so its grades can be wrong. Run \`class regrade\` with --roster <grading worksheet>`,
    withoutGroup
      .filter(({ exported = [] }) => foreign.has(exported[0]?.moodle))
      .map(({ id, people }) => printable(`${id} → ${people.map(({ name }) => name).join(' + ')}`)),
  );
}

const ONLY_ONE =
  'an older kit chose the best attempt before the late penalty, and kept no other. Run `class regrade` with all uploads of these students';

/**
 * Warns of a late submission whose other attempts an older kit has not kept. One of them might have kept more points.
 */
export function warnOfLostAttempts(
  submission: StoredSubmission,
  name: string,
  remarks: Remarks,
): void {
  if (submission.hasLostAttempts) remarks.warn(ONLY_ONE, [name]);
}

/**
 * Adds the authors to ungraded submissions that lack them, from a graded submission of the same name. Results folders
 * of release 0.6.0 list only the names of ungraded submissions.
 */
export function withKnownPeople(
  ungraded: readonly UngradedSubmission[],
  gradings: readonly { readonly submissions: readonly StoredSubmission[] }[],
): readonly UngradedSubmission[] {
  const withName = grouped(
    gradings.flatMap(({ submissions }) => submissions),
    ({ id }) => [id],
  );
  return ungraded.map((one) =>
    one.people.length > 0 ? one : { ...one, people: withName(one.id)[0]?.people ?? [] },
  );
}
