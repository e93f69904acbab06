/** Lab 2B: log replication (§5.3, §5.4). */
import { type Feature, type Lab, type Scenario, safetyProperties } from '../../grader/index.ts';
import { counterexamples } from '../counterexamples.ts';
import { search } from '../search.ts';
import { specified } from '../specified.ts';
import { agreement } from './agreement.ts';
import { costs } from './costs.ts';
import { figure7 } from './figure7.ts';
import { newLeaders } from './figure8.ts';
import { follower } from './follower.ts';
import { followerCommits } from './follower-commit.ts';
import { leader } from './leader.ts';
import { load } from './load.ts';
import { networks } from './networks.ts';
import { progress } from './progress.ts';
import { votes } from './votes.ts';

const features: readonly Feature[] = ['replication'];

const scenarios: readonly Scenario[] = [
  ...agreement,
  ...follower,
  ...followerCommits,
  ...figure7,
  ...votes,
  ...leader,
  ...newLeaders,
  ...progress,
  ...load,
  ...costs,
  ...networks,
  ...counterexamples(
    { id: '2B.55', points: 2, sometimes: ['elected', 'committed', 'applied'] },
    features,
  ),
];

export const lab: Lab = {
  id: '2B',
  title: 'Log replication',
  features,
  steps: [
    '2B.1: three or five of your servers agree on three commands.',
    '2B.10 to 2B.26: your server is a follower.',
    '2B.28 to 2B.30: your server votes only for logs that are up to date.',
    '2B.31 to 2B.41: your server is the leader.',
    'All others, in the order of the table below.',
  ],
  basis: ['2A.1', '2B.1'],
  properties: safetyProperties,
  scenarios: [
    ...scenarios,
    ...specified(
      { id: '2B.67', points: 2 },
      [10, 11, 12, 16, 17, 21, 25, 28, 33, 38, 51, 63],
      scenarios,
    ),
    ...search('2B.69', features),
  ],
};
