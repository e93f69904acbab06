import { describe, expect, it } from 'vitest';
import { gradeScenario } from '../../run/points.ts';
import { resultWithoutRun } from '../../run/verdict.ts';
import { context, perfect, REPLAY, sample, unloaded } from './samples.test-helper.ts';
import { testResults, titleOf, unplayable } from './test-result.ts';

const tests = testResults(sample(), context);
const by = (id: string) => tests.find(({ scenario }) => scenario.id === id);

describe('a test result', () => {
  it('has the status of the scenario, and its points', () => {
    expect(tests.map((test) => [titleOf(test), test.status, test.scenario.earned])).toEqual([
      ['2A.1 initial-election', 'failed', 0],
      ['2A.2 re-election', 'not judged', 0],
      ['2A.3 one-vote', 'failed', 2],
      ['2A.4 quiet-followers', 'passed', 3],
      ['2A.5 few-messages', 'passed', 2],
      ['2B.1 basic-agreement', 'passed', 1.5],
    ]);
  });

  it('of a wrong TLA+ module names the command that shows the input, and no seed', () => {
    const run = resultWithoutRun({ scenario: '2S.2', seed: 1 }, 'wrong', 'VoteFree differs');
    const exercise = {
      id: '2S.2',
      name: 'vote-free',
      title: '',
      kind: 'safety',
      points: 4,
    } as const;
    const labs = sample().labs.map((lab) => ({
      ...lab,
      scenarios: [gradeScenario(exercise, [run])],
    }));
    const [test] = testResults({ ...sample(), labs }, context);
    expect(test?.text.split('\n')).toEqual([
      'VoteFree differs.',
      'Verdict: wrong.',
      'To see why:',
      '  npx raft-lab lab 2S --test 2S.2',
    ]);
  });

  it('has the report of the failure', () => {
    expect(by('2A.3')?.text.split('\n')).toEqual([
      'What was seen.',
      'Rule: A server votes once in a term. (§5.2)',
      'Verdict: wrong (one-vote).',
      'Seed 2 failed after 0.000 s of virtual time, in restart on s1.',
      'Passed with 1 of 2 seeds; failed with 2. Run it again:',
      `  ${REPLAY}`,
    ]);
  });

  it('has the reason of a scenario that was not judged', () => {
    expect(by('2A.2')?.text).toBe('not judged, because 2A.1 initial-election failed');
    expect(by('2A.2')?.replay).toBe(null);
    expect(by('2A.5')?.text).toBe('');
  });

  it('quotes a folder with odd characters in the replay command', () => {
    const [first] = testResults(sample(), { ...context, folder: "ada's raft" });
    expect(first?.replay).toContain("grade 'ada'\\''s raft' --scenario 2A.1");
  });
});

describe('a submission is unplayable', () => {
  it('when it cannot be loaded', () => {
    expect(unplayable(unloaded('a syntax error'))).toBe('a syntax error');
  });

  it('but not when it failed or passed', () => {
    expect(unplayable(sample())).toBe(null);
    expect(unplayable(perfect())).toBe(null);
  });
});
