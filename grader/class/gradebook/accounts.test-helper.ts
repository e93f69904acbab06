/** Accounts of stored submissions, without files. */
import type { StoredSubmission } from '../directory.ts';
import { readTimeList } from '../lists/time-list.ts';
import type { Account } from './account.ts';
import { computeAccounts } from './compute-accounts.ts';
import { Facts } from './facts.ts';
import type { GradedClass } from './grading.ts';
import type { LatePolicy } from './late/late-policy.ts';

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
  /** The text of each list, by the name of its file. */
  readonly times?: Readonly<Record<string, string>>;
  readonly facts?: Facts;
}

export function gradingFor(submissions: readonly StoredSubmission[], at = 0): GradedClass {
  const labs = new Set(submissions.flatMap(({ results }) => results.labs.map(({ id }) => id)));
  return {
    path: `results-${at}`,
    labs: [...labs],
    submissions,
    ungraded: [],
    isWhole: true,
    downloadedAt: Infinity,
  };
}

export function accountsFor(
  all: readonly (readonly StoredSubmission[])[],
  late?: LateInputs,
): readonly Account[] {
  const { policy, due = '2026-11-30T23:59:00Z', times = {}, facts = new Facts() } = late ?? {};
  const gradings = all.map(gradingFor);
  const book = {
    gradings,
    selected: gradings.flatMap(({ labs }) => labs),
    policy: late === undefined ? null : { ...POLICY, ...policy },
    due: due ?? undefined,
    lists: Object.entries(times).map(([file, text]) => readTimeList(Buffer.from(text), file)),
    corrections: [],
    now: Number.MAX_SAFE_INTEGER,
  };
  return computeAccounts({ ...book, course: null, safetyCap: null, audience: 'staff' }, facts)
    .accounts;
}
