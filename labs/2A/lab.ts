/** Lab 2A: leader election (§5.1, §5.2). */
import { type Feature, type Lab, type Scenario, safetyProperties } from '../../grader/index.ts';
import { counterexamples } from '../counterexamples.ts';
import { search } from '../search.ts';
import { specified } from '../shared/raft/specified.ts';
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
    {
      goal: 'One server elects itself. Write `restart`, `electionTimeout` and `heartbeatTimeout`.',
      scenarios: ['2A.6'],
    },
    {
      goal: 'Your server follows a leader, and starts an election when the leader falls silent.',
      scenarios: ['2A.19', '2A.25', '2A.28'],
    },
    {
      goal: 'Your server votes.',
      scenarios: ['2A.11', '2A.12', '2A.14', '2A.15', '2A.20', '2A.22', '2A.26', '2A.27'],
    },
    {
      goal: 'Your server counts votes and becomes leader.',
      scenarios: ['2A.13', '2A.16', '2A.17', '2A.18', '2A.29', '2A.36', '2A.39'],
    },
    {
      goal: 'Your leader steps down when its term is over.',
      scenarios: ['2A.1', '2A.21', '2A.23', '2A.24', '2A.37', '2A.38'],
    },
    {
      goal: 'Clusters of your servers replace a lost leader.',
      scenarios: ['2A.2', '2A.3', '2A.5', '2A.7', '2A.8', '2A.9', '2A.10', '2A.35'],
    },
    {
      goal: 'Elections are quick and cheap, even on a bad network.',
      scenarios: ['2A.4', '2A.30', '2A.31', '2A.32', '2A.33'],
    },
    {
      goal: 'The grader looks for the bugs that are left.',
      scenarios: ['2A.34', '2A.40', '2A.41'],
    },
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
