/** Accounts of stored submissions, without files. */
import type { StoredSubmission } from '../directory.ts';
import { readTimeList } from '../lists/time-list.ts';
import type { Account } from './account.ts';
import { accountsOf } from './compute-accounts.ts';
import type { LatePolicy } from './late-policy.ts';
import { Remarks } from './remarks.ts';

export const quiet = (): Remarks => new Remarks(() => {});

export const POLICY: LatePolicy = {
  file: 'policy.json',
  places: new Map(),
  graceMinutes: 0,
  freeDays: 0,
  percentPerDay: 10,
  daysMax: 5,
};

interface LateInputs {
  readonly policy?: Partial<LatePolicy>;
  readonly due?: string | null;
  /** The text of a list for each grading. */
  readonly times?: readonly string[];
  readonly remarks?: Remarks | undefined;
}

export function accountsFor(
  gradings: readonly (readonly StoredSubmission[])[],
  late?: LateInputs,
): readonly Account[] {
  const { policy, due = '2026-11-30T23:59:00Z', times = [], remarks = quiet() } = late ?? {};
  const book = {
    gradings: gradings.map((submissions, at) => ({
      path: `results-${at}`,
      labs: [...new Set(submissions.flatMap(({ results }) => results.labs.map(({ id }) => id)))],
      submissions,
      ungraded: [],
      isWhole: true,
      times: times[at] === undefined ? null : readTimeList(Buffer.from(times[at]), 'times.csv'),
    })),
    late:
      late === undefined ? null : { policy: { ...POLICY, ...policy }, due, labs: [], course: null },
  };
  return accountsOf({ ...book, course: null, safetyCap: null, audience: 'staff' }, remarks);
}
