/** Lab 2C: persistence (§5.2, §5.3, Figure 2 "State"). */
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
import { backup } from './backup.ts';
import { boundaries } from './boundaries.ts';
import { churns } from './churn.ts';
import { figure8 } from './figure8.ts';
import { promises } from './promises.ts';
import { restarts } from './restarts.ts';

const features: readonly Feature[] = ['replication', 'crashes'];

const scenarios: readonly Scenario[] = [
  ...agreement,
  ...figure8,
  ...churns,
  ...boundaries,
  ...promises,
  ...restarts,
  ...backup,
  ...counterexamples(
    {
      id: '2C.37',
      points: 1,
      sometimes: ['elected', 'committed', 'applied', 'restarted'],
    },
    features,
  ),
];

export const lab: Lab = {
  id: '2C',
  title: 'Persistence',
  features,
  steps: [
    '2C.32: a server restarts from its disk.',
    '2C.23 to 2C.29: stored state survives a crash.',
    '2C.30 and 2C.31: a restarted server is a follower, and has applied nothing.',
    '2C.15 to 2C.22: a crash before or after any effect of a handler.',
    '2C.34 and 2C.35: followers that are far behind.',
    '2C.1 to 2C.14: whole clusters. 2C.14 finds the bugs that the other scenarios miss.',
    'All others, in the order of the table below.',
  ],
  basis: ['2A.1', '2B.1', '2C.1'],
  properties: [...safetyProperties, durability],
  scenarios: [
    ...scenarios,
    ...specified({ id: '2C.41', points: 2 }, [7, 24, 26, 27, 29, 36, 40], scenarios),
    ...search('2C.42', features),
  ],
};
