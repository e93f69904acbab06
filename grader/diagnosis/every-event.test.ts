import { expect, it } from 'vitest';
import { type CoveredCall, runsInEvery } from './every-event.ts';

const LINE = { file: 'node.ts', line: 7 };

function ran(handler: string, votedFor: string | null = null, type = 'setTimer'): CoveredCall {
  return { handler, step: { state: { votedFor }, effects: [{ type }] }, hasRun: () => true };
}

function skipped(handler: string): CoveredCall {
  return { ...ran(handler), hasRun: () => false };
}

it.each([
  ['packs each result', [ran('start'), ran('a')], true],
  ['unpacks each state', [skipped('start'), ran('a'), ran('b'), ran('c')], true],
  ['one event skips', [ran('start'), skipped('a'), ran('a'), ran('b')], false],
  ['runs in the only event', [ran('start')], false],
  ['two handlers share', [skipped('start'), ran('a'), ran('b'), ran('a')], false],
  ['runs in a handler that throws', [ran('start'), { ...ran('a'), step: null }], false],
])('judges a line that %s', (_, calls, expected) => {
  expect(runsInEvery(calls, null)(LINE)).toBe(expected);
});

it.each([
  ['effects', '0'],
  ['state', 'votedFor'],
])('keeps a line until it has run in an event that does not make %s.%s', (...path) => {
  const [first, last] = [ran('start'), ran('a', 's1')];
  expect(runsInEvery([first, last], path)(LINE)).toBe(false);
  expect(runsInEvery([first, ran('b', null, 'send'), last], path)(LINE)).toBe(true);
});
