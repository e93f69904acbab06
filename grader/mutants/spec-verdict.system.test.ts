import { beforeAll, describe, expect, it } from 'vitest';
import { labs } from '../../labs/index.ts';
import type { Specification } from '../formal/conformance/spec-query.ts';
import { loadSpecification } from '../formal/conformance/spec-source.ts';
import type { ScenarioFailure } from './gradings.ts';
import { type SpecVerdict, specVerdict, verdictLine, verdictSummary } from './spec-verdict.ts';
import { testedRaft } from './tested-rafts.ts';

let spec: Specification;
beforeAll(async () => {
  spec = await loadSpecification();
});

/** The verdict on a mutant that failed in these runs: each a scenario, the broken rule, and the number of events. */
async function verdictOn(
  id: string,
  ...failed: readonly (readonly [string, string | null, number])[]
): Promise<SpecVerdict | null> {
  const failures = failed.map(([scenario, rule, events]): ScenarioFailure => {
    return { scenario, seed: 1, verdict: 'wrong', rule, text: '', events };
  });
  const gradings = [{ base: 1, failures, seeds: 1, hardestSetup: null, ignoredCrash: null }];
  return specVerdict({ raft: testedRaft(id), gradings }, { spec, labs });
}

/** A run that breaks a rule, and the line for it. */
const runs: Readonly<Record<string, readonly [string, string, string]>> = {
  'votes-for-everybody': [
    '2A.12',
    'one-vote-per-term',
    'explained     votes-for-everybody: 2A.12 seed 1 breaks one-vote-per-term at event 6. ' +
      'event 6, HandleRequestVoteRequest, VoteFree',
  ],
  'counts-votes-of-older-terms': [
    '2A.18',
    'leader-has-quorum',
    'explained     counts-votes-of-older-terms: 2A.18 seed 1 breaks leader-has-quorum at event 16. ' +
      'event 15, HandleRequestVoteResponse, VoteCounts',
  ],
  'append-answers-echo-the-term': [
    '2A.28',
    'reply-has-current-term',
    'explained     append-answers-echo-the-term: 2A.28 seed 1 breaks reply-has-current-term at event 5. ' +
      'event 5, HandleAppendEntriesRequest, AppendEntriesResponse',
  ],
  'deaf-to-a-newer-leader': [
    '2A.23',
    'hears-newer-terms',
    'beyond        deaf-to-a-newer-leader: 2A.23 seed 1 breaks hears-newer-terms at event 16. ' +
      'event 16, HandleAppendEntriesRequest, UpdateTerm: it ignores its input',
  ],
  'one-heartbeat-only': [
    '2A.29',
    'heartbeats-are-regular',
    'unspecified   one-heartbeat-only: 2A.29 seed 1 breaks heartbeats-are-regular at event 27. ' +
      'heartbeats-are-regular is a rule of the labs and not of Raft.tla, ' +
      'which says what may happen, but not what must happen.',
  ],
  'names-another-place': [
    '2B.39',
    'client-answers',
    'unspecified   names-another-place: 2B.39 seed 1 breaks client-answers at event 13. ' +
      'client-answers is a rule of the labs and not of Raft.tla, which has no answers to clients.',
  ],
};

describe('a run of a mutant', () => {
  it.each(Object.entries(runs))('has one line: %s', async (id, [scenario, rule, line]) => {
    const found = await verdictOn(id, [scenario, rule, 1]);
    expect(found === null ? '' : verdictLine(found)).toBe(line);
  });

  it('is not explained if all steps are allowed and the specification has the rule', async () => {
    const found = await verdictOn('names-another-place', ['2B.39', 'log-matching', 1]);
    expect(found?.kind).toBe('not explained');
  });

  it('is the cheapest one that breaks a property, if there is one', async () => {
    const found = await verdictOn(
      'votes-for-everybody',
      ['2A.29', 'heartbeats-are-regular', 1],
      ['2A.13', 'one-vote-per-term', 3],
      ['2A.12', 'one-vote-per-term', 2],
    );
    expect(found?.failure.scenario).toBe('2A.12');
  });

  it('is left out if it breaks no rule', async () => {
    expect(await verdictOn('lonely-server-waits', ['2A.6', null, 1])).toBe(null);
  });
});

describe('the summary', () => {
  it('counts the verdicts of each kind', async () => {
    const all = await Promise.all(
      Object.entries(runs).map(([id, [scenario, rule]]) => verdictOn(id, [scenario, rule, 1])),
    );
    expect(verdictSummary(all.filter((each) => each !== null))).toEqual([
      '6 mutants break a rule. Up to that event, the specification',
      '  forbids a step: 3',
      '  does not describe the last step: 1',
      '  does not have the rule: 2',
      '  allows every step: 0',
    ]);
  });
});
