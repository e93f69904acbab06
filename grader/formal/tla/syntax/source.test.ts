/** White space and places. `tlc/white-space.exam.test.ts` compares the same rules with TLC. */
import { expect, test } from 'vitest';
import { tlaParser } from '../load.ts';
import { check, evaluate } from '../model.test-helper.ts';
import { parseConfig } from './config.ts';

const parse = await tlaParser();

/** It is TRUE if its last line is an item of the outer list, in column 8. Further right, it joins the inner list. */
function listWith(indent: string, lineEnd = '\n'): string {
  return ['F ==', '        \\/ /\\ FALSE', '           /\\ \\/ FALSE', `${indent}\\/ TRUE`].join(
    lineEnd,
  );
}

test.each([
  ['a tab', '\t', 'TRUE'],
  ['spaces and a tab', '       \t', 'TRUE'],
  ['a tab in a comment', '(*\t*)    ', 'FALSE'],
  ['a tab and spaces', '\t      ', 'FALSE'],
  ['emojis, which take two columns', '(*😀😀😀😀*)', 'FALSE'],
  ['wide characters, which take one', '(*漢漢漢漢*)', 'TRUE'],
])('a list is aligned with %s', async (_, indent, value) => {
  expect(await evaluate('F', listWith(indent))).toBe(value);
});

test.each(['\r', '\r\n'])('%j ends a line, and its comment', async (end) => {
  expect(await evaluate('F', listWith('        ', ` \\* comment${end}`))).toBe('TRUE');
  const { invariants } = parseConfig(`\\* comment${end}INVARIANT\tSafe`, 'M.cfg');
  expect(invariants).toEqual([{ name: 'Safe', at: { file: 'M.cfg', line: 2, column: 11 } }]);
});

test('a line separator of Unicode does not end a comment in a configuration', () => {
  expect(parseConfig('\\* no\u2028INVARIANT Safe', 'M.cfg').invariants).toEqual([]);
});

test('an empty file is called empty', () => {
  expect(() => parse('\r\n', 'M.tla')).toThrow('M.tla, line 1, column 1: this file is empty');
});

test('a string keeps its tabs and emojis', async () => {
  expect(await evaluate('"a\tb😀"')).toBe('"a\\tb😀"');
});

test('a place counts the characters of the file', async () => {
  const text = "VARIABLE x\rInit == x = 0\r\nNext ==\t(*😀\t*)\tx' =\tx[1]";
  const { outcome } = await check(text, 'INIT Init NEXT Next');
  const column = "Next ==\t(*😀\t*)\tx' =\t".length + 1;
  expect(outcome).toMatchObject({ error: { at: { line: 4, column, length: 'x[1]'.length } } });
});

test.each([
  ['\tA ==\t1\t)', 'line 2, column 9: syntax error at: )'],
  [
    '\tA ==\u00A01',
    'line 2, column 6: syntax error: there is an invisible character here (U+00A0)',
  ],
  ['A == 1 \\* \u00A0\n\u200BB == 2', 'line 3, column 1: syntax error: there is an invisible'],
])('the error in %j has its place in the file', (body, message) => {
  expect(() => parse(`---- MODULE M ----\n${body}\n====\n\u00A0`, 'M.tla')).toThrow(message);
});
