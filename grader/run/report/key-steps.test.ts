import { expect, it } from 'vitest';
import { keyStepBlocks, type ReportedStep } from './key-steps.ts';
import { plainText } from './plain-text.ts';

function stepsOf(shapes: string, relevant: readonly number[] = []): ReportedStep[] {
  return [...shapes].map((shape, n) => ({
    n,
    label: `#${n}`,
    text: shape,
    shape,
    relevance: relevant.includes(n) ? 2 : 1,
    output: shape === 'p' ? ['console: hello'] : [],
    inDetail: () => ({
      kind: 'step',
      n,
      label: `#${n}`,
      text: shape,
      details: ['a detail'],
      remarks: [],
    }),
  }));
}

it('repetitions are folded, but never the faulty step', () => {
  expect(plainText(keyStepBlocks(stepsOf('paaaaa'), { faulty: 4, named: [] }))).toEqual([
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

it('the named steps are chosen first, then the relevant ones, and then the latest', () => {
  const lines = plainText(keyStepBlocks(stepsOf('abcdefghij', [3]), { faulty: 1, named: [0] }));
  expect(lines.join().match(/#\d/g)).toEqual(['#0', '#1', '#3', '#7', '#8', '#9']);
});

it.each([
  [11, 0, 6],
  [13, 0, 4],
  [40, 0, 3],
  [11, 40, 6],
])('a faulty step with %i details and %i remarks leaves %i steps', (details, remarks, shown) => {
  const long = { details: Array(details).fill('a detail'), remarks: Array(remarks).fill('hello') };
  const steps = stepsOf('abcdefghij').map((step) => ({
    ...step,
    inDetail: () => ({ ...step.inDetail(), ...long }),
  }));
  const blocks = keyStepBlocks(steps, { faulty: 9, named: [] });
  expect(blocks.filter(({ kind }) => kind === 'step')).toHaveLength(shown);
});
