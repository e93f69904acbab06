import { readFileSync } from 'node:fs';
import { describe, expect, it } from 'vitest';
import { tlaParser } from '../load.ts';
import { MISTAKE_KINDS } from './edits.ts';
import { definitionsOf } from './expressions.ts';
import { keyOf, mistakesOf, sampleOf, textWith, wrongDefinition } from './mistakes.ts';

const parse = await tlaParser();
const moduleOf = (body: string) => parse(`---- MODULE M ----\nVARIABLE x\n${body}\n====`, 'M.tla');
const text = readFileSync(new URL('../../../../spec/Raft.tla', import.meta.url), 'utf8');
const raft = parse(text, 'Raft.tla');
const all = mistakesOf(raft);

describe('mistakesOf', () => {
  it.each([
    [
      'dropped',
      'a /\\ (b \\/ c)',
      ['TRUE /\\ (b \\/ c)', 'a /\\ (TRUE)', 'a /\\ (FALSE \\/ c)', 'a /\\ (b \\/ FALSE)'],
    ],
    ['dropped', "a /\\ x' = b", ["TRUE /\\ x' = b"]],
    ['comparison', '(a) <= (b)', ['(a) < (b)', '(a) = (b)']],
    ['comparison', 'a # b', ['a = b']],
    ['comparison', 'a \\notin b', ['a \\in b']],
    ['comparison', 'Len(a) = b', ['Len(a) <= b', 'Len(a) >= b']],
    ['comparison', "x' = a", []],
    ['off by one', "x' = x + 1", ["x' = x + 2", "x' = x + 0"]],
    ['off by one', 'a + 1', ['a + 2', 'a + 0']],
    ['off by one', '0..a', ['1..a', '0..a + 1', '0..a - 1']],
    [
      'off by one',
      '[n |-> Len(a), s |-> b]',
      ['[n |-> Len(a) + 1, s |-> b]', '[n |-> Len(a) - 1, s |-> b]'],
    ],
    ['swapped', '(a \\cup b) \\ c', ['c \\ (a \\cup b)']],
    ['swapped', 'SubSeq(a, 1, Len(b))', ['SubSeq(a, Len(b), 1)']],
  ])('%s: %s', (kind, right, wrong) => {
    const mistakes = mistakesOf(moduleOf(`F == ${right}`)).filter(({ edit }) => edit.kind === kind);
    expect(mistakes.map((mistake) => mistake.wrong)).toEqual(wrong.map((one) => `F == ${one}`));
  });

  it('gives each mistake of Raft.tla a key of its own', () => {
    expect(new Set(all.map(keyOf)).size).toBe(all.length);
  });

  it('keeps the keys if comments, spaces and line ends change', () => {
    const edited = text
      .replaceAll('\n\n', '\n\n\\* → é\n')
      .replaceAll(' == ', '  ==  ')
      .replaceAll('\n', '\r\n');
    expect(mistakesOf(parse(edited, 'Raft.tla')).map(keyOf)).toEqual(all.map(keyOf));
  });

  it('parses a wrong definition alone as it does in the whole module', () => {
    // The length of a list includes the empty lines after it.
    const shape = (tree: object) =>
      JSON.stringify(tree, (key, value) => (key === 'length' ? undefined : value));
    for (const mistake of sampleOf(all, 4)) {
      const whole = definitionsOf(parse(textWith(text, mistake), 'Raft.tla'));
      expect(whole.map(shape)).toContain(shape(wrongDefinition(raft, mistake, parse)));
    }
  });
});

describe('sampleOf', () => {
  const sample = sampleOf(all, 200);

  it('takes many of each kind', () => {
    for (const kind of MISTAKE_KINDS) {
      expect(sample.filter(({ edit }) => edit.kind === kind).length).toBeGreaterThan(30);
    }
  });

  it('reaches every definition that has a mistake', () => {
    const definitions = (some: typeof all) => new Set(some.map(({ definition }) => definition));
    expect(definitions(sample)).toEqual(definitions(all));
  });

  it('contains each smaller sample', () => {
    expect(sample).toEqual(expect.arrayContaining(sampleOf(all, 20)));
  });
});
