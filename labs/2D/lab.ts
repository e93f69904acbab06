/** Lab 2D: snapshots (§7). */
import { durability, type Lab, type Scenario, safetyProperties } from '../../grader/index.ts';
import { counterexamples } from '../counterexamples.ts';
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
  ...counterexamples({ id: '2D.35', points: 2, sometimes: ['elected', 'committed', 'applied'] }),
];

export const lab: Lab = {
  id: '2D',
  title: 'Snapshots',
  basis: ['2A.1', '2B.1', '2C.1', '2D.1'],
  properties: [...safetyProperties, durability],
  scenarios: [
    ...scenarios,
    ...specified(
      { id: '2D.47', points: 2 },
      [10, 13, 14, 15, 16, 19, 25, 26, 38, 40, 43, 45],
      scenarios,
    ),
  ],
};
