import { expect, test } from 'vitest';
import { tlaParser } from '../load.ts';

const parse = await tlaParser();
const parsed = (body: string) => parse(`---- MODULE M ----\nX ==\n${body}\n====`, 'M.tla');
const steps = Array.from({ length: 400 }, (_, level) => `<${level + 1}>1. TRUE`);

test.each([
  ['lists', `${'/\\ '.repeat(1200)}TRUE`],
  ['proofs', `TRUE\nTHEOREM TRUE\n${steps.join('\n')}`],
  ['parentheses', `${'('.repeat(5000)}1${')'.repeat(5000)}`],
  ['operators', `${'~ '.repeat(2000)}TRUE`],
])('deeply nested %s are refused, and the parser still works', (_, body) => {
  expect(() => parsed(body)).toThrow(/^M.tla, line \d+, column \d+: this is nested too deeply/);
  expect(parsed('/\\ TRUE\n'.repeat(1000)).units).toHaveLength(1);
});

test('a syntax error in deep parentheses is located', () => {
  expect(() => parsed(`${'('.repeat(9000)}1 ?${')'.repeat(9000)}`)).toThrow('syntax error');
});
