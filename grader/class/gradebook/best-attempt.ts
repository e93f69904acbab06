/**
 * Chooses which of a student's attempts counts, if the class was graded with `--attempt best`.
 *
 * The grading has stored a grade for each attempt, and has put the one with the most points into grades.csv. But a late
 * attempt with 100 points can keep fewer than a punctual one with 90. So the gradebook chooses again, after the
 * course's weights and the late penalty.
 */
import { printable } from '../intake/unreadable.ts';
import { warnOfLostAttempts } from './compat.ts';
import type { Lateness } from './late.ts';
import type { Remarks } from './remarks.ts';
import { attemptsOf, folderOf, type Student, type StudentWork } from './students.ts';

/** The fields of a `LabAccount` that the choice needs. */
interface LabOutcome {
  readonly work: StudentWork | null;
  readonly points: number | null;
  readonly days: number;
  readonly percent: number;
}

/**
 * Returns a student's labs, each with the attempt that keeps the most points. In a tie, fewer late days win.
 *
 * A student has one work, with its attempts, in each results folder. The choice is made for one work at a time, in
 * order of due date, so a later lab never changes an earlier one.
 *
 * @param labsOf - Returns all labs of a student who has handed in these works.
 */
export function withBestAttempts<Outcome extends LabOutcome>(
  student: Student,
  lateness: readonly Lateness[],
  labsOf: (works: readonly StudentWork[]) => readonly Outcome[],
  remarks: Remarks,
): readonly Outcome[] {
  const dueOf = ({ submission }: StudentWork): number =>
    Math.min(
      ...lateness.flatMap((one) => (one.submission === submission ? one.due.deadline(0) : [])),
    );
  let { works } = student;
  for (const stored of works.toSorted((one, other) => dueOf(one) - dueOf(other))) {
    const attempts = attemptsOf(stored);
    if (attempts.length === 1) continue;
    const outcomes = attempts.map((attempt) => {
      const chosen = works.map((work) => (work === stored ? attempt : work));
      const labs = labsOf(chosen).filter(({ work }) => work === attempt);
      const points = labs.reduce((tenths, lab) => tenths + Math.round(10 * (lab.points ?? 0)), 0);
      // Among attempts without points, the late days decide nothing.
      const days = points === 0 ? 0 : labs.reduce((sum, lab) => sum + lab.days, 0);
      return { chosen, points, days };
    });
    const [best] = outcomes.sort(
      (one, other) => other.points - one.points || one.days - other.days,
    );
    works = best?.chosen ?? works;
  }
  const labs = labsOf(works);
  remarkOnAttempts(student, labs, remarks);
  return labs;
}

/** Notes each chosen attempt that is not the one in grades.csv, and warns of each doubtful late penalty. */
function remarkOnAttempts(student: Student, labs: readonly LabOutcome[], remarks: Remarks): void {
  for (const { work, percent } of labs) {
    if (work === null || !('results' in work.submission)) continue;
    const { attempt, attempts } = work.submission;
    const name = printable(student.id);
    if (!student.works.includes(work))
      remarks.note('Another attempt counts than in grades.csv', [`${name} (${folderOf(work)})`]);
    const hasPenalty = percent < 100;
    if (hasPenalty) warnOfLostAttempts(work.submission, name, remarks);
    const isEarlierAttempt = attempt !== attempts;
    if (isEarlierAttempt && work.submission.submitted === null && hasPenalty)
      remarks.warn(WITHOUT_TIME, [name]);
  }
}

const WITHOUT_TIME =
  'an earlier attempt counts with the listed time, which may be that of the last one, for these students';
