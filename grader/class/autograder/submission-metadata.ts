/** Reads the time, the students and the dates of a submission from Gradescope's `submission_metadata.json`. */
import * as v from 'valibot';
import { orNull } from '../../base/or-null.ts';
import type { Person } from '../formats/person.ts';
import { defined } from '../intake/people.ts';

export interface SubmissionMetadata {
  /** In UTC, as all times here. */
  readonly submitted: string;
  /** The due date of the whole class. */
  readonly due: string | null;
  /** The points of the assignment, including those that tutors give. */
  readonly totalPoints: number | null;
  readonly members: readonly Submitter[];
}

export interface Submitter {
  readonly person: Person;
  /** The student's due date, after an extension on Gradescope. */
  readonly due: string | null;
}

const time = v.pipe(
  v.string(),
  v.check((text) => /^\d{4}-\d\d-\d\dT/.test(text) && Number.isFinite(Date.parse(text))),
  v.transform((text) => new Date(text).toISOString().replace(/\.\d+Z$/, 'Z')),
);

const text = v.nullish(v.pipe(v.union([v.string(), v.number()]), v.transform(String)));

/** Gradescope's manual lacks `sid` and `assignment` among the fields of a user, so nothing requires them. */
const USER = v.object({
  name: text,
  email: text,
  sid: text,
  assignment: v.nullish(v.object({ due_date: v.nullish(time) })),
});

const METADATA = v.object({
  created_at: time,
  assignment: v.object({ due_date: v.nullish(time), total_points: text }),
  users: v.nullish(v.array(USER), []),
});

/** Returns `null` for a text that is no such file. */
export function readSubmissionMetadata(content: string): SubmissionMetadata | null {
  const parsed = v.safeParse(
    METADATA,
    orNull((): unknown => JSON.parse(content)),
  );
  if (!parsed.success) return null;
  const { created_at: submitted, assignment, users } = parsed.output;
  const due = assignment.due_date ?? null;
  const totalPoints = Number.parseFloat(assignment.total_points ?? '');
  const members = users.map(({ name, email, sid, assignment: own }) => ({
    person: defined({
      name: name || undefined,
      email: email || undefined,
      student: sid || undefined,
    }),
    due: own?.due_date ?? due,
  }));
  return {
    submitted,
    due,
    totalPoints: Number.isNaN(totalPoints) ? null : totalPoints,
    // An instructor's test of the autograder has no student.
    members: members.length > 0 ? members : [{ person: {}, due }],
  };
}
