/** Modules as students save them, and modules that are refused before any input is tried. */
import { describe, expect, test } from 'vitest';
import { readAnswers } from './answers.ts';
import { judged, judgedAlone, moduleWith, parse, SOLUTION } from './judged.test-helper.ts';
import { needsOf } from './needs.ts';

const tla = String.raw;

/** The syntax trees of a module, without places. */
function treesOf(text: string): string {
  const { units, unreadable } = readAnswers(text, parse);
  return JSON.stringify({ units, unreadable }, (key, value) => (key === 'at' ? undefined : value));
}

test.each<[string, (text: string) => string]>([
  ['a BOM and CRLF', (text) => `\uFEFF${text.replaceAll('\n', '\r\n')}`],
  ['CR', (text) => text.replaceAll('\n', '\r')],
  ['no-break spaces', (text) => text.replaceAll(' ', '\u00A0')],
  ['tabs for eight spaces', (text) => text.replace(/^ {8}/gm, '\t')],
  ['a line separator in each comment', (text) => text.replaceAll('\\* ', '\\* \u2028')],
  ['a margin', (text) => text.replace(/^/gm, '  ')],
  ['spaces and empty lines', (text) => text.replaceAll('\n', '  \n\n')],
  ['text around the module', (text) => `My answers\n${text}\nThanks (* for reading`],
  ['another name', (text) => text.replace('MODULE Specify', 'MODULE Mine')],
  ['no last line', (text) => text.replace(/={4,}/, '')],
])('a module with %s is the same module', (_, saved) => {
  expect(treesOf(saved(SOLUTION))).toBe(treesOf(SOLUTION));
});

test('a tab in a comment moves the rest of its line', () => {
  const listWith = (indent: string): string =>
    moduleWith({ IsQuorum: `        \\/ /\\ TRUE\n${indent}\\/ FALSE` });
  expect(treesOf(listWith('(*\t*)  '))).toBe(treesOf(listWith(' '.repeat(12))));
  expect(treesOf(listWith('(* *)  '))).not.toBe(treesOf(listWith(' '.repeat(12))));
});

describe('a syntax error', () => {
  test.each([
    ['supporters != servers', 16, 'write # for "not equal"'],
    ['supporters == servers', 16, 'write = to compare'],
    ['IF TRUE THEN 1', 13, 'this THEN has no ELSE'],
    ['LET a == 1', 5, 'this LET has no IN'],
    ['Cardinality(servers > 1', 16, 'this ( has no )'],
    [tla`\A x in servers : TRUE`, 5, tla`write \in`],
    ["servers = 'all'", 15, 'double quotes'],
    ['[servers EXCEPT size = 1]', 21, 'write ! before'],
    ['TRUE\t\u200B', 10, 'an invisible character'],
    ['supporters = {} || servers = {}', 21, tla`write \/ for "or"`],
    ['1 < 2 && 2 * 3 < 4', 11, 'write /\\ for "and"'],
    ['supporters = {} OR servers = {}', 21, tla`write \/ for "or"`],
    ['supporters = {} // none = TRUE', 21, tla`write \* before a comment`],
    ['supporters <> servers', 16, 'write # for "not equal"'],
    [tla`{n \in 1..3 | n > 1} = {}`, 17, ': for "such that"'],
    [tla`\A n \in 1..3 | n > 1`, 19, 'write : for "such that"'],
    ['1 in {1}', 7, tla`write \in`],
    ['TRUE ? 1 : 2', 10, 'write IF, THEN and ELSE'],
    ['return TRUE', 5, 'needs no return'],
    ['0 < 1 <= 2', 11, tla`write (a < b) /\ (b <= c)`],
    ['|servers| > 1', 5, 'write Cardinality'],
    ['TRUE /\\', 10, 'a formula must follow here'],
    [tla`TRUE /\ FALSE \/ TRUE`, 19, 'need parentheses'],
  ])('in %s is located, and costs no other exercise', (body, column, message) => {
    const text = moduleWith({ IsQuorum: body, Committable: 'IsQuorum({i}, {i})' });
    const line = text.split('\n').indexOf(`    ${body}`) + 1;
    const result = judged('IsQuorum', text);
    expect(result.verdict).toBe('crashed');
    expect(result.file).toBe('Specify.tla');
    expect(result.text).toContain(`line ${line}, column ${column}`);
    expect(result.text).toContain(message);
    expect(needsOf('Committable', readAnswers(text, parse), ['IsQuorum']).definition.name).toBe(
      'Committable',
    );
  });

  test('from a bullet that is out of line names the alignment', () => {
    const body = ['\\/ /\\ TRUE', '      /\\ TRUE', '   \\/ /\\ TRUE', '     /\\ TRUE'].join('\n');
    expect(judgedAlone('IsQuorum', body).text).toContain('align it with the others');
  });

  test('in a helper is reported for its user', () => {
    expect(judgedAlone('IsQuorum', 'Half(x) == (x\n---\nHalf(1)').text).toContain(
      'this ( has no )',
    );
  });

  test('that hides the rest of the module is named', () => {
    const text = moduleWith({ IsQuorum: '(* TRUE' });
    for (const name of ['IsQuorum', 'LogMatching']) {
      expect(judged(name, text).text).toContain('this comment never ends');
    }
  });
});

const doubling = Array.from({ length: 30 }, (_, n) => `D${n + 1}(x) == D${n}(x) + D${n}(x + 1)`);

test.each([
  ['a name of the specification', 'OfOwnTerm(1, 2)', 'crashed', 'OfOwnTerm is not defined'],
  ['its own name', 'IsQuorum(supporters, servers)', 'crashed', 'IsQuorum is not defined'],
  [
    'another module',
    'R == INSTANCE Raft\n---\nR!IsQuorum({}, {})',
    'forbidden',
    'no operators of Raft',
  ],
  ['Min of two numbers', 'Min(1, 2) = 1', 'crashed', 'write Min({a, b})'],
  ['a bar in a filter', tla`{n \in 1..3 | TRUE} = {}`, 'crashed', ': for "such that"'],
  ['a name in other case', 'min({1}) = 1', 'crashed', 'min is not defined here; write Min'],
  ['PrintT', 'PrintT(1)', 'crashed', 'use labs/2S/Calculator.tla'],
  ['a variable', 'currentTerm = 1', 'crashed', 'write s.currentTerm'],
  ['a prime', "supporters' = servers", 'forbidden', 'about one state'],
  ['a second definition', 'IsQuorum(a, b) == TRUE\n---\nTRUE', 'crashed', 'keep one of them'],
  [
    'a huge expansion',
    `D0(x) == x\n${doubling.join('\n')}\n---\nD30(1)`,
    'out of budget',
    'expressions',
  ],
  ['deep nesting', `${'~'.repeat(150)}TRUE`, 'out of budget', 'levels deep'],
  ['lists that would overflow the parser', `${'/\\ '.repeat(1500)}TRUE`, 'crashed', 'split it'],
  ['a huge comment', `TRUE (* ${'x'.repeat(100_000)} *)`, 'crashed', '100,000 characters'],
])('a rule with %s is refused', (_, body, verdict, text) => {
  expect(judgedAlone('IsQuorum', body)).toMatchObject({
    verdict,
    text: expect.stringContaining(text),
  });
});

describe('a module that extends another', () => {
  const extending = (module: string, body: string) => {
    const text = moduleWith({ VoteFree: body }).replace(/^EXTENDS .*/m, `$&, ${module}`);
    return judged('VoteFree', text);
  };

  test.each([
    ['TLC', 'votedFor = Nil'],
    ['TLC', 'LastIndx(s) = 0'],
    ['Bags', 'true'],
    ['SequencesExt', 'votedFor = Nil'],
  ])('such as %s gets the usual report for %s', (module, body) => {
    expect(extending(module, body)).toEqual(judgedAlone('VoteFree', body));
  });

  test.each([
    ['TLC', 'PrintT(s)', 'no operators of TLC'],
    ['SequencesExt, TLC', 'PrintT(s)', 'no operators of TLC'],
    ['SequencesExt', 'Last(s.log) = 0', 'no operators of SequencesExt'],
  ])('such as %s cannot use %s', (module, body, text) => {
    expect(extending(module, body)).toMatchObject({
      verdict: 'forbidden',
      text: expect.stringContaining(text),
    });
  });
});

test('a renamed rule is missing', () => {
  const text = SOLUTION.replace('VoteFree(s, m) ==', 'voteFree(s, m) ==');
  expect(judged('VoteFree', text).text).toContain('`VoteFree`, which is missing in Specify.tla');
});

test('a rule must keep its parameters', () => {
  const text = SOLUTION.replace('VoteFree(s, m) ==', 'VoteFree(s) ==');
  expect(judged('VoteFree', text).text).toContain('must start with VoteFree(s, m) ==');
});
