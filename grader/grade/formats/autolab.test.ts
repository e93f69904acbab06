import { expect, it } from 'vitest';
import { autolab } from './autolab.ts';
import { context, NASTY, REPLAY, sample } from './samples.test-helper.ts';
import { testResults } from './test-result.ts';

/** Splits the output as Autolab does. */
function partsOf(output: string) {
  const lines = output.trimEnd().split('\n');
  const [feedback, scores] = lines.slice(-2).map((line) => JSON.parse(line));
  return { raw: lines.slice(0, -2), feedback, scores };
}

it('has the scores by lab on the last line, and feedback on the line before it', () => {
  for (const results of [sample(), sample({ text: NASTY })]) {
    const { feedback, scores } = partsOf(autolab(results, context));
    expect(feedback._presentation).toBe('semantic');
    expect(scores).toEqual({ scores: { '2A': 6, '2B': 1.5 } });
  }
});

it('has a stage for each lab', () => {
  const document = partsOf(autolab(sample(), context)).feedback;
  expect(Object.keys(document)).toEqual(['_presentation', 'stages', 'Lab 2A', 'Lab 2B']);
  expect(document).toMatchObject({
    _presentation: 'semantic',
    stages: ['Lab 2A', 'Lab 2B'],
    'Lab 2A': {
      '2A.2 re-election': {
        passed: false,
        hint: 'not judged, because 2A.1 initial-election failed',
      },
      '2A.5 few-messages': { passed: true },
      '2A.3 one-vote': { passed: false, hint: expect.stringMatching(/^wrong: .*Raw Output/) },
    },
  });
});

it('keeps the lines of a report in the raw output, because a hint would join them', () => {
  for (const results of [sample(), sample({ text: NASTY })]) {
    const { raw, feedback } = partsOf(autolab(results, context));
    for (const { hint = '' } of Object.values<{ hint?: string }>(feedback['Lab 2A']))
      expect(hint).not.toContain('\n');
    const failed = testResults(results, context).find(({ scenario }) => scenario.id === '2A.3');
    expect(failed?.text).toContain(REPLAY);
    for (const line of failed?.text.split('\n') ?? [])
      expect(raw.map((one) => one.trim())).toContain(line.trim());
  }
});
