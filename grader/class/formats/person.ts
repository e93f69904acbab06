/** The people behind a submission, as course platforms identify them. */

/** The fields that platforms use. Each is known only if an export or a class list has it. */
export const PERSON_FIELDS = [
  /** `Ada Lovelace`, `Lovelace, Ada` or, from Canvas, `lovelaceada`. */
  'name',
  /** The username; on GitHub Classroom the GitHub login. */
  'login',
  'email',
  /** The university's student ID; Canvas calls it "SIS User ID". */
  'student',
  /** The user's number in Canvas. */
  'canvas',
  /** The participant's number in one Moodle assignment. */
  'moodle',
  /** The name of the group that submits together. */
  'group',
] as const;

export type PersonField = (typeof PERSON_FIELDS)[number];

export type Person = Readonly<Partial<Record<PersonField, string>>>;
