import { expect, it } from 'vitest';
import { freshState } from '../trace/events.test-helper.ts';
import { checkDeterminism } from './determinism.ts';
import { chatter, idle, playOn, scenarioOf, subjectOf } from './scenarios.test-helper.ts';

const quiet = scenarioOf((world) => world.run(500));

it('a deterministic run keeps its verdict and loses its recording', () => {
  const subject = subjectOf(chatter);
  const result = playOn(subject, quiet, { record: true });
  expect(checkDeterminism(result, subject)).toEqual({ ...result, recording: null });
});

it('a run with a different step is nondeterministic, and its text has both values', () => {
  let calls = 0;
  const moody = subjectOf(
    idle({
      restart: () => ({
        state: freshState,
        effects: [{ type: 'setTimer', timer: 'election', ms: 100 }],
      }),
      electionTimeout(state) {
        calls += 1;
        return { state: { ...state, currentTerm: calls > 3 ? 1 : 0 }, effects: [] };
      },
    }),
  );
  const result = playOn(moody, quiet, { record: true });
  expect(result.verdict).toBe('passed');
  expect(checkDeterminism(result, moody)).toMatchObject({
    verdict: 'nondeterministic',
    server: 's1',
    handler: 'electionTimeout',
    rule: null,
    text: 'electionTimeout on s1 (event #4) got the same input twice, but state.currentTerm was first 0, then 1',
  });
});

it('a run without a recording is not checked', () => {
  const subject = subjectOf(chatter);
  const result = playOn(subject, quiet);
  expect(checkDeterminism(result, subject)).toEqual(result);
});
