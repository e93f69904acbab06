/**
 * Detects submissions from Canvas groups that the class list does not know. The partners in such a group would get no
 * points.
 *
 * Canvas names the download of a group after the group, with the id of one member: `teamred_4101_9001_raft.zip`. So the
 * sign is a download with a student's id, but with another name.
 */
import type { Person } from '../formats/person.ts';
import { wordsOf } from '../intake/people.ts';
import type { ClassSubmission } from '../intake/submissions.ts';

/** The warning about these submissions. */
export const CANVAS_GROUPS =
  "seem to be from groups, but count for one student each. Grade with Canvas's list of groups as --roster";

/**
 * True if a download seems to have the name of a group that the class list lacks.
 *
 * @param record - The name and the Canvas id in the name of the download.
 * @param listed - The student who has that id on the class list.
 */
export function hasGroupName(record: Person, listed: Person): boolean {
  if (record.canvas === undefined || listed.group !== undefined) return false;
  if (record.name === undefined || listed.name === undefined) return false;
  // The parts of a name can stand in any order.
  const letters = (name: string): string => [...wordsOf(name).join('')].sort().join('');
  return letters(record.name) !== letters(listed.name);
}

/** The submissions that may be from groups which the class list lacks. */
export function canvasGroups(
  all: readonly Pick<ClassSubmission, 'id' | 'people' | 'exported'>[],
): readonly string[] {
  return all
    .filter(({ people, exported = [] }) => {
      const [author = {}, partner] = people;
      const [download = {}] = exported;
      return partner === undefined && hasGroupName(download, author);
    })
    .map(({ id }) => id);
}
