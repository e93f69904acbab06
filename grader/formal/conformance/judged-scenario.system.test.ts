import { describe, expect, it } from 'vitest';
import { labs } from '../../../labs/index.ts';
import { allLabs } from '../../../labs/optional.ts';
import { only } from '../../../reference/extensions/layer.ts';
import { extended, raft } from '../../../reference/raft.ts';
import type { Raft } from '../../../skeleton/contract/index.ts';
import { subjectWith } from '../../mutants/rafts.test-helper.ts';
import type { Lab } from '../../run/lab.ts';
import { play } from '../../run/play.ts';
import { gradeLab, gradeScenario } from '../../run/points.ts';
import type { Scenario } from '../../run/scenario.ts';
import { scenarioOf, subjectOf } from '../../run/scenarios.test-helper.ts';
import type { Subject } from '../../run/subject.ts';
import type { RunResult } from '../../run/verdict.ts';
import { judged, judgedById } from './judged-scenario.ts';
import { compiledOnce, type SpecSource } from './spec-query.ts';
import { specSource } from './spec-source.ts';

const reference = subjectOf(raft);
const source = await specSource();

function judge(
  change: { readonly play?: Scenario['play']; readonly subject?: Subject },
  read: SpecSource | null = source,
): RunResult {
  const { play: steps = (world) => world.agree('x'), subject = reference } = change;
  const scenario = scenarioOf(steps, { isSpecified: true });
  const lab: Lab = { id: '2A', title: 'x', basis: [], scenarios: [scenario], properties: [] };
  return play({ ...judged(lab, scenario, compiledOnce(read)), seed: 1, subject });
}

describe('a run that the specification judges', () => {
  it('passes if all of its steps are allowed, even if it misses the goal of its scenario', () => {
    expect(judge({}).verdict).toBe('passed');
    const goal: Scenario['play'] = (world) => world.expect('pigs fly', () => false, 500);
    expect(judge({ play: goal })).toMatchObject({ verdict: 'passed', text: '' });
  });

  it('fails at the first forbidden step, and names the step, its action and the rule', async () => {
    const subject = await subjectWith('no-vote-for-oneself-kept');
    const { verdict, rule, text, server } = judge({ subject });
    expect([verdict, rule?.id]).toEqual(['wrong', 'allowed-steps']);
    expect(text).toBe(
      `in electionTimeout, ${server} left votedFor at null, but had to set it to ${server}. In Raft, a candidate votes for itself (OwnVote in Raft.tla).`,
    );
  });

  it.each([
    ['missing', null],
    ['damaged', { ...source, modules: source.modules.slice(0, 1) }],
  ])('is not judged if the specification is %s', (_, read) => {
    const text = expect.stringContaining('the specification of the kit is missing or damaged');
    expect(judge({}, read)).toMatchObject({ verdict: 'not judged', text });
  });
});

it.each(labs)('lab $id has one such scenario, which plays short runs', (lab) => {
  const [scenario, ...others] = lab.scenarios.filter(({ isSpecified }) => isSpecified);
  if (scenario === undefined) expect.fail('there is none');
  expect(others).toEqual([]);
  for (let seed = 1; seed <= scenario.seeds; seed += 1) {
    const result = play({ scenario, seed, subject: reference, properties: lab.properties });
    expect(result.verdict).toBe('passed');
    expect(result.events).toBeLessThan(1_000);
  }
});

it('a step that only the specification forbids does not limit the points of a lab', async () => {
  const [lab] = labs;
  const scenario = lab?.scenarios.find(({ isSpecified }) => isSpecified);
  if (lab === undefined || scenario === undefined) expect.fail('there is none');
  const subject = await subjectWith('no-vote-for-oneself-kept');
  const result = judge({ subject });
  expect(gradeLab(lab, [gradeScenario(scenario, [result])]).cap).toBe(null);
});

const malformed: Readonly<Record<string, Partial<Raft>>> = {
  'body.lastLogIndex': {
    electionTimeout(s, { id }) {
      const envelope = { from: id, to: id === 's1' ? 's2' : 's1', term: s.currentTerm };
      const message = { ...envelope, type: 'Custom', name: 'PreVoteRequest', body: {} } as const;
      return only(s, { type: 'send', message });
    },
  },
  '`voters`': {
    clientRequest(s, _, { servers }) {
      const payload = { kind: 'config', servers, voters: 7 } as const;
      return only({ ...s, log: [...s.log, { term: s.currentTerm, payload }] });
    },
  },
};

it.each(Object.entries(malformed))('names a malformed %s', (field, handlers) => {
  const run = judgedById(allLabs, '2G.25', compiledOnce(source));
  const subject = subjectOf({ ...extended, ...handlers });
  const text = expect.stringContaining(field);
  expect(play({ ...run, seed: 1, subject })).toMatchObject({ verdict: 'wrong', text });
});
