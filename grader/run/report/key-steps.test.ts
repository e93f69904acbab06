import { expect, it } from 'vitest';
import { eventsOfRows, keyStepLines, type ReportedStep } from './key-steps.ts';

function stepsOf(shapes: string, relevant: readonly number[] = []): ReportedStep[] {
  return [...shapes].map((shape, n) => ({
    n,
    label: `#${n}`,
    text: shape,
    shape,
    relevance: relevant.includes(n) ? 2 : 1,
    output: shape === 'p' ? ['    console: hello'] : [],
    details: () => [`#${n}: ${shape}`, '    a detail'],
  }));
}

it('repetitions are folded, but never the faulty step', () => {
  expect(keyStepLines(stepsOf('paaaaa'), { faulty: 4, named: [] })).toEqual([
    'The events that matter:',
    '  #0: p',
    '      console: hello',
    '  #1: a',
    '      … 2 more like this, up to #3',
    '> #4: a',
    '      a detail',
    '  #5: a',
  ]);
});

it('a page gets the sentence of an event without the line breaks of a terminal', () => {
  const text = 'a part of a long sentence, '.repeat(9).trim();
  const steps = stepsOf('p').map((step) => ({ ...step, text }));
  const rows = keyStepLines(steps, { faulty: undefined, named: [] });
  expect(rows.length).toBeGreaterThan(3);
  expect(eventsOfRows(rows)).toEqual([{ n: 0, text: `#0: ${text}\n      console: hello` }]);
});

it('the named steps are chosen first, then the relevant ones, and then the latest', () => {
  const lines = keyStepLines(stepsOf('abcdefghij', [3]), { faulty: 1, named: [0] });
  expect(lines.join().match(/#\d/g)).toEqual(['#0', '#1', '#3', '#7', '#8', '#9']);
});
