import { readFileSync } from 'node:fs';
import { join } from 'node:path';
import { expect, it } from 'vitest';
import { tlaParser } from '../../formal/tla/load.ts';
import { ROOT } from '../../sandbox/root.ts';
import { definitionsIn } from '../../viewer/spec/definitions.ts';
import { narrowTla } from './narrow-tla.ts';

const readModuleText = (file: string): string => readFileSync(join(ROOT, 'spec', file), 'utf8');

it('moves the lines of a list together', () => {
  expect(narrowTla('LongName(s) == /\\ s.first\n               /\\ s.second', 20)).toBe(
    'LongName(s) ==\n    /\\ s.first\n    /\\ s.second',
  );
});

it('leaves a line that cannot be broken', () => {
  expect(narrowTla('    AVeryLongName', 10)).toBe('    AVeryLongName');
});

it('fits all of Raft.tla into the column of a chapter', () => {
  const definitions = [...definitionsIn(readModuleText('Raft.tla')).values()];
  const lines = definitions.flatMap(({ text }) => narrowTla(text, 58).split('\n'));
  expect(lines.filter(({ length }) => length > 58)).toEqual([]);
});

it.each([
  ['Raft.tla', [43, 58, 60]],
  ['weakenings/Weakenings.tla', [43, 60]],
])('keeps the syntax tree of %s', async (file, widths) => {
  const parse = await tlaParser();
  const treeOf = (text: string): string =>
    JSON.stringify(parse(text, file).units, (key, value) => (key === 'at' ? undefined : value));
  const original = readModuleText(file);
  for (const width of widths) {
    const narrow = [...definitionsIn(original).values()].reduce(
      (module, { text }) => module.replace(`\n${text}`, () => `\n${narrowTla(text, width)}`),
      original,
    );
    expect(narrow).not.toBe(original);
    expect(treeOf(narrow)).toBe(treeOf(original));
  }
});
