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
    '2A.6: one server elects itself. Write `restart`, `electionTimeout` and `heartbeatTimeout`.',
    '2A.19, 2A.25 and 2A.28: your server follows a leader, and starts an election when the leader falls silent.',
    '2A.11, 2A.12, 2A.14, 2A.15, 2A.20, 2A.22, 2A.26 and 2A.27: your server votes.',
    '2A.13, 2A.16 to 2A.18, 2A.29, 2A.36 and 2A.39: your server counts votes and becomes leader.',
    '2A.1, 2A.21, 2A.23, 2A.24, 2A.37 and 2A.38: your leader steps down when its term is over.',
    '2A.2, 2A.3, 2A.5, 2A.7 to 2A.10 and 2A.35: clusters of your servers replace a lost leader.',
    '2A.4 and 2A.30 to 2A.33: elections are quick and cheap, even on a bad network.',
    '2A.34, 2A.40 and 2A.41: the grader looks for the bugs that are left.',
  ],
  stepsToRead: [6, 7, 8],
  basis: ['2A.1'],
  properties: safetyProperties,
  scenarios: [
    ...scenarios,
    ...specified({ id: '2A.40', points: 2 }, [6, 13, 18, 21, 22, 28, 36, 37], scenarios),
    ...search('2A.41', features),
  ],
};
