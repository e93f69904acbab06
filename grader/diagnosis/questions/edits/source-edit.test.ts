import type { Token } from 'acorn';
import { describe, expect, it } from 'vitest';
import { compile } from '../../../lab-page/compiler/compile.ts';
import { ParsedBundle } from '../../program.ts';
import { findCuts } from './cuts.ts';
import { editOf } from './source-edit.ts';
import { SourceFinder } from './source-finder.ts';

/** The edits of a file, with `null` for each cut that is not found in it. */
function editsIn(source: string) {
  const tokens: Token[] = [];
  const parsed = new ParsedBundle(compile({ 'raft.ts': source }), { onToken: tokens });
  const finder = new SourceFinder(parsed, tokens);
  return findCuts(parsed).map((cut) => editOf(cut, finder));
}

/** For each edit of a function's body: the lines that it adds. */
function resultsOf(body: string): readonly (string | null)[] {
  return editsIn(`export function f(a: any, b: any, c: any) {\n${body}\n}\n`).map(
    (edit) =>
      edit?.diff
        .filter(({ change }) => change === 'added')
        .map(({ text }) => text)
        .join('\n') ?? null,
  );
}

describe('the edits of a line', () => {
  it.each([
    ['return a && b && c;', ['return b && c;', 'return a && c;', 'return a && b;']],
    ['return (a ?? 0) - 1 > b() || c;', ['return c;', 'return (a ?? 0) - 1 > b();']],
    ['return a && (b > c);', ['return (b > c);', 'return a;']],
    ['return a.x! || (b as number) > 0;', ['return (b as number) > 0;', 'return a.x!;']],
    ['return a || b.c!();', ['return b.c!();', 'return a;']],
    ["if (a === 'x') return 1_000;", ['if (false) return 1_000;', 'if (true) return 1_000;']],
    ['return a === undefined ? b : c;', ['return c;', 'return b;']],
    ['return () => (a) ? { b } : (c);', ['return () => c;', 'return () => ({ b });']],
    ['return 2 * Math.min(a + 1, b);', ['return 2 * b;', 'return 2 * (a + 1);']],
    ['return { ...a, b, c: null };', ['return { ...a, c: null };', 'return { ...a, b };']],
    ['return [a(1), b];', ['return [b];', 'return [a(1)];']],
    ['return [a()];', ['return [];']],
    ['a.save(); return b;', [' return b;']],
    ['a.save()\nreturn b', ['']],
  ])('%s', (body, results) => {
    expect(resultsOf(body)).toEqual(results);
  });

  it('leaves assertions alone', () => {
    expect(resultsOf('const assert = a;\nassert(b && c);')).toEqual([]);
  });

  it('gives up on code that differs from the script in more than brackets and casts', () => {
    expect(resultsOf('return a || b.some((one: number) => one);')).toEqual([
      'return b.some((one: number) => one);',
      null,
    ]);
  });

  it('gives up on a statement that is too long to see at a glance', () => {
    expect(resultsOf('a(\n1,\n2,\n3,\n);')).toEqual([null]);
  });
});

describe('a diff', () => {
  const source = [
    'export function vote(state: any) {',
    '\t/* Otherwise there can be',
    '\t   two leaders. */',
    '\tstate.save("a // b"); // Figure 2',
    '\treturn state;',
    '}',
  ];

  it.each(['\n', '\r\n'])('has no comment, with the line break %j', (lineBreak) => {
    expect(editsIn(source.join(lineBreak))).toEqual([
      {
        file: 'raft.ts',
        place: 'raft.ts, in vote',
        words: 'Without `state.save("a // b")`',
        diff: [
          { number: 4, text: '  state.save("a // b");', change: 'removed' },
          { number: 5, text: '  return state;', change: 'kept' },
          { number: 6, text: '}', change: 'kept' },
        ],
      },
    ]);
  });
});
