import { expect, it } from 'vitest';
import { splitAtCitations } from './citations.ts';

it.each([
  ['§5.4.2, Figure 8', ['§5.4.2 → page=8', 'Figure 8 → page=8']],
  ['See Section 7.', ['Section 7 → page=11']],
  ['Figure 2 “State”', ['Figure 2 → page=4']],
  ['§6, dissertation §4.1', ['§6 → page=10', '§4.1 → dissertation']],
  [
    'dissertation §5.1, §5.2; §5.3',
    ['§5.1 → dissertation', '§5.2 → dissertation', '§5.3 → page=6'],
  ],
  ['§5.1 of the dissertation', ['§5.1 → dissertation']],
  ['§5.1 of the paper', ['§5.1 → page=5']],
  ['§4.2.3 and Figure 4.6', ['§4.2.3 → dissertation', 'Figure 4.6 → dissertation']],
  ['raft-dev, July 2015', []],
])('links the citations in "%s"', (text, links) => {
  const pieces = splitAtCitations(text);
  expect(pieces.map((piece) => piece.text).join('')).toBe(text);
  const cited = pieces.filter(({ href }) => href !== null);
  expect(cited.map((one) => `${one.text} → ${one.href?.split(/[#/]/).at(-1)}`)).toEqual(links);
});
