/** Applies the instructor's statements about changed code, for exports whose names do not identify an upload. */
import { ClassError } from '../class-error.ts';
import type { Person } from '../formats/person.ts';
import { idKey } from '../intake/people.ts';
import type { ClassSubmission } from '../intake/submissions.ts';
import { shownName } from '../intake/unreadable.ts';
import { orderInExport, orderOnList } from './upload-order.ts';

export interface DeclaredUploads {
  /** The students whose changed code is the instructor's repair, and no new upload. */
  readonly repaired?: readonly string[] | undefined;
  /** The students who have gone back to code that they had replaced. */
  readonly reverted?: readonly string[] | undefined;
}

/**
 * Marks the named submissions with `isRepair` or `isReverted`.
 *
 * @throws ClassError unless each name has one submission, and each repair is of the student's last upload.
 */
export function withDeclared(
  submissions: readonly ClassSubmission[],
  { repaired = [], reverted = [] }: DeclaredUploads,
): readonly ClassSubmission[] {
  const repairs = new Set(repaired.map((name) => findRepair(name, submissions)));
  const reverts = new Set(reverted.map((name) => findNamed('--reverted', name, submissions)));
  return submissions.map((one) => ({
    ...one,
    ...(repairs.has(one) && { isRepair: true }),
    ...(reverts.has(one) && { isReverted: true }),
  }));
}

function findRepair(name: string, submissions: readonly ClassSubmission[]): ClassSubmission {
  const found = findNamed('--repaired', name, submissions);
  const attempt = found.attempts.at(-1);
  const record = attempt?.record ?? found.records?.at(-1);
  if (attempt === undefined || record === undefined)
    refuse('--repaired', name, 'no upload of this student was graded before; leave the name out');
  const orders = [orderInExport(attempt, record), orderOnList(found.rows ?? [], record)];
  if (!orders.includes('newer')) return found;
  const advice = 'grade the new download first, without this name';
  return refuse('--repaired', name, `the student has handed in again since; ${advice}`);
}

function findNamed(
  option: string,
  name: string,
  submissions: readonly ClassSubmission[],
): ClassSubmission {
  const [found, other] = submissions.filter(({ id, people }) =>
    [id, ...people.flatMap(namesOf)].some((one) => idKey(one) === idKey(name)),
  );
  if (found !== undefined && other === undefined) return found;
  const count = found === undefined ? 'no submission has' : 'several submissions have';
  return refuse(option, name, `${count} this name; write one from the first column of grades.csv`);
}

function refuse(option: string, name: string, problem: string): never {
  throw new ClassError(`${option} ${shownName(name)}: ${problem}`);
}

function namesOf({ name, login, email, student }: Person): readonly string[] {
  return [name, login, email, email?.replace(/@.*/, ''), student].filter(
    (one) => one !== undefined,
  );
}
