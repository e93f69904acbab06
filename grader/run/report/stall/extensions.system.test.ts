import { expect, it } from 'vitest';
import { allLabs } from '../../../../labs/optional.ts';
import type { Json, LogEntry } from '../../../../skeleton/contract/index.ts';
import { hasFeature, raftLabs } from '../../lab.ts';
import { play } from '../../play.ts';
import { judgedReference } from '../../search/schedules.test-helper.ts';
import { messageName, messageText, payloadText } from '../words.ts';
import { firstNeglectedDuty } from './neglected-duties.ts';

const { subject } = await judgedReference();
const scenarios = raftLabs(allLabs)
  .filter((lab) => hasFeature(lab, 'steady'))
  .flatMap((lab) => lab.scenarios)
  .filter(({ search, isSpecified }) => search === undefined && !isSpecified);

it.each(scenarios)('no step of the reference in $id neglects a duty', (scenario) => {
  const { recording } = play({ subject, properties: [], scenario, seed: 1, record: true });
  if (recording === null) expect.fail('the run is recorded');
  for (const share of [0.4, 0.7, 1]) {
    const events = recording.events.slice(0, share * Math.min(recording.events.length, 1_500));
    expect(firstNeglectedDuty({ run: recording.run, events })?.text).toBeUndefined();
  }
});

it.each<[string, Json, string]>([
  ['PreVoteResponse', { granted: false }, 'PreVoteResponse: term 2, denied'],
  ['Reconfigure', { voters: ['s1'], learners: ['s2'] }, 'Reconfigure: voters s1; learner s2'],
  ['Reconfigure', { voters: 3 }, 'Custom: term 2, Reconfigure {"voters":3}'],
  ['PreVoteRequest', null, 'Custom: term 2, PreVoteRequest null'],
])('a report describes %s with the body %j', (name, body, text) => {
  const message = { type: 'Custom', from: 's1', to: 's2', term: 2, name, body } as const;
  expect(`${messageName(message)}: ${messageText(message)}`).toBe(text);
});

it.each([[null], [3], [[]], [['s1']], [[[1]]]])('a report ignores the voters %j', (voters) => {
  const entry = { term: 1, payload: { kind: 'config', servers: ['s1'], voters } };
  expect(payloadText(entry as LogEntry)).toBe('servers s1');
});
