import { expect, it } from 'vitest';
import { entriesText } from './words.ts';

it.each([
  [[2, 3, 3], 'entry 5 of term 2, entries 6–7 of term 3'],
  [[2, 3, 3, 4, 9, 10, 41], 'entries 5–11 of terms 2–41'],
  // A wrong Raft can send terms that fall.
  [[9, 3, 4, 2, 10, 5], 'entries 5–10 of terms 2–10'],
])('entries of the terms %j are "%s"', (terms, text) => {
  const entries = terms.map((term) => ({ term, payload: { kind: 'noop' } as const }));
  expect(entriesText(5, entries)).toBe(text);
});
