/** Lab 2A: leader election (§5.1, §5.2). */
import { type Feature, type Lab, type Scenario, safetyProperties } from '../../grader/index.ts';
import { counterexamples } from '../counterexamples.ts';
import { search } from '../search.ts';
import { specified } from '../specified.ts';
import { elections } from './elections.ts';
import { networks } from './networks.ts';
import { puppetCounting } from './puppet-counting.ts';
import { puppetTerms } from './puppet-terms.ts';
import { puppetVotes } from './puppet-votes.ts';
import { sizes } from './sizes.ts';
import { timers } from './timers.ts';

const features: readonly Feature[] = [];

const scenarios: readonly Scenario[] = [
  ...elections,
  ...sizes,
  ...puppetVotes,
  ...puppetCounting,
  ...puppetTerms,
  ...timers,
  ...networks,
  ...counterexamples({ id: '2A.34', points: 2, sometimes: ['elected'] }, features),
];

export const lab: Lab = {
  id: '2A',
  title: 'Leader election',
  features,
  steps: [
    '2A.6: there is only one server. Write `restart`, `electionTimeout` and `heartbeatTimeout`.',
    '2A.16 and 2A.19: your server starts elections. The scenario plays all other servers.',
    '2A.11 to 2A.15: your server votes.',
    '2A.25: your server follows a leader.',
    '2A.1: three of your servers elect a leader.',
    'All others, in the order of the table below.',
  ],
  basis: ['2A.1'],
  properties: safetyProperties,
  scenarios: [
    ...scenarios,
    ...specified({ id: '2A.40', points: 2 }, [6, 13, 18, 21, 22, 28, 36, 37], scenarios),
    ...search('2A.41', features),
  ],
};
