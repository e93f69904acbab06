/** Lab 2D: snapshots (§7). */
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
import { agreement } from './agreement.ts';
import { crashes } from './crashes.ts';
import { edges } from './edges.ts';
import { follower } from './follower.ts';
import { leader } from './leader.ts';
import { longLogs } from './long-logs.ts';
import { requests } from './requests.ts';
import { silence } from './silence.ts';
import { swarms } from './swarm.ts';
import { taking } from './taking.ts';

const features: readonly Feature[] = ['replication', 'crashes', 'snapshots'];

const scenarios: readonly Scenario[] = [
  ...agreement,
  ...follower,
  ...taking,
  ...leader,
  ...crashes,
  ...swarms,
  ...edges,
  ...requests,
  ...longLogs,
  ...silence,
  ...counterexamples(
    { id: '2D.35', points: 1, sometimes: ['elected', 'committed', 'applied'] },
    features,
  ),
];

export const lab: Lab = {
  id: '2D',
  title: 'Snapshots',
  features,
  steps: [
    '2D.18 and 2D.19: your server takes snapshots.',
    '2D.9 to 2D.17: your server is a follower.',
    '2D.23 to 2D.27: your server is the leader.',
    '2D.32 to 2D.34: the last entry in a snapshot, and the first one after it.',
    'All others, in the order of the table below.',
  ],
  basis: ['2A.1', '2B.1', '2C.1', '2D.1'],
  properties: [...safetyProperties, durability],
  scenarios: [
    ...scenarios,
    ...specified(
      { id: '2D.47', points: 2 },
      [10, 13, 14, 15, 16, 19, 25, 26, 38, 40, 43, 45],
      scenarios,
    ),
    ...search('2D.52', features),
  ],
};
