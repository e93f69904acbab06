/**
 * Warns that grades may be too high because an input is missing: the late policy, or the results of a lab that shares
 * the budget of late days.
 */
import type { Course } from '../../grade/course/course.ts';
import { printable } from '../intake/unreadable.ts';
import { readTime, zoneOf } from '../times.ts';
import { deadlineOf } from './deadline.ts';
import type { Lateness, LateRules } from './late.ts';
import type { Remarks } from './remarks.ts';
import type { Student, StudentWork } from './students.ts';

/** Says that there is no late policy, and warns of the students who were late. */
export function remarkOnNoPolicy(
  students: readonly Student[],
  course: Course | undefined,
  remarks: Remarks,
): void {
  remarks.print('No late days count, because neither a course file nor --late has a late policy.');
  const isLate = ({ grading, submission }: StudentWork): boolean => {
    if (!('results' in submission)) return false;
    const { submitted, isLate: isMarked } = submission;
    if (isMarked) return true;
    if (submitted === null || course === undefined) return false;
    return course.labs.some(
      ({ id, due }) =>
        due !== null &&
        grading.labs.includes(id) &&
        readTime(submitted, zoneOf(due)) > deadlineOf(due)(0),
    );
  };
  remarks.warn(
    'without a late policy, nothing is deducted from these late submissions',
    students.filter(({ works }) => works.some(isLate)).map(({ id }) => printable(id)),
  );
}

interface StudentLabs {
  /** The labs of the gradings. The points are `null` if a lab is not graded yet. */
  readonly labs: readonly { readonly id: string; readonly points: number | null }[];
  readonly lateness: readonly Lateness[];
  /** The ids of the course's extra credit, also those without results. */
  readonly extraCredit: readonly string[];
}

/**
 * Warns if a student's late lab may lose its days from the budget. For example, 2B is late and gets two days from the
 * budget, but 2A has no grade yet. If 2A turns out to be late too, it takes those days first.
 */
export function warnOfOpenBudget(
  { labs, lateness, extraCredit }: StudentLabs,
  { policy, labs: budgetLabs }: LateRules,
  remarks: Remarks,
): void {
  for (const { student, lab, due } of lateness.filter(({ days }) => days > policy.freeDays)) {
    const warn = (cause: string): void =>
      remarks.warn(`${cause}, and shares the budget of late days. These grades may still drop`, [
        `${printable(student.id)} in lab ${lab}`,
      ]);
    // Extra credit takes no days from a required lab, and every lab can take days from extra credit.
    const isExtraCredit = extraCredit.includes(lab);
    const competes = (id: string): boolean => isExtraCredit || !extraCredit.includes(id);
    const open = labs.find(({ id, points }) => points === null && competes(id));
    if (open !== undefined) warn(`lab ${open.id} is not graded yet`);
    const withoutResults = budgetLabs.filter((id) => labs.every((one) => one.id !== id));
    for (const other of withoutResults.filter(competes)) {
      const otherDue = policy.due?.[other];
      // Without a due date, the order of the ids decides.
      const isEarlier =
        otherDue === undefined ? other < lab : deadlineOf(otherDue)(0) <= due.deadline(0);
      if (isEarlier || isExtraCredit) warn(`lab ${other} has no results in this command`);
    }
  }
}
