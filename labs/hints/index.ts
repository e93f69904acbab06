/** The hints of all labs. */

import { electionHints } from './elections.ts';
import { everyLabHints } from './every-lab.ts';
import type { Hint } from './hint.ts';
import { membershipHints } from './membership.ts';
import { persistenceHints } from './persistence.ts';
import { replicationHints } from './replication.ts';
import { snapshotHints } from './snapshots.ts';

export const hints: readonly Hint[] = [
  ...electionHints,
  ...replicationHints,
  ...persistenceHints,
  ...snapshotHints,
  ...membershipHints,
  ...everyLabHints,
];
