/** Lab 2E, a challenge: the cluster changes (§6, dissertation chapter 4). */
import {
  durability,
  type Feature,
  type Lab,
  type Scenario,
  safetyProperties,
} from '../../grader/index.ts';
import { counterexamples } from '../counterexamples.ts';
import { search } from '../search.ts';
import { specified } from '../specified.ts';
import { follower } from './follower.ts';
import { growth } from './growth.ts';
import { leader } from './leader.ts';
import { leaving } from './leaving.ts';
import { returning } from './returning.ts';
import { snapshotTable } from './snapshot-table.ts';
import { snapshots } from './snapshots.ts';
import { swarms } from './swarm.ts';
import { trouble } from './trouble.ts';

const features: readonly Feature[] = ['replication', 'crashes', 'snapshots', 'membership'];

const scenarios: readonly Scenario[] = [
  ...growth,
  ...leader,
  ...follower,
  ...trouble,
  ...leaving,
  ...swarms,
  ...returning,
  ...snapshots,
  ...snapshotTable,
  ...counterexamples(
    { id: '2E.31', points: 1, sometimes: ['elected', 'committed', 'applied'] },
    features,
  ),
];

export const lab: Lab = {
  id: '2E',
  title: 'Membership',
  features,
  steps: [
    '2E.1: a cluster adds one server.',
    '2E.8 to 2E.14: your server is the leader.',
    '2E.15 to 2E.18: your server is not the leader.',
    '2E.2 to 2E.7: clusters that grow and shrink.',
    'All others, in the order of the table below.',
  ],
  basis: ['2A.1', '2B.1', '2C.1', '2E.1'],
  properties: [...safetyProperties, durability],
  scenarios: [
    ...scenarios,
    ...specified(
      { id: '2E.39', points: 2 },
      [10, 11, 12, 13, 14, 16, 25, 27, 30, 32, 36],
      scenarios,
    ),
    ...search('2E.45', features),
  ],
};
