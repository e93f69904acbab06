import { expect, it } from 'vitest';
import { shownTexts } from './shared-parts.ts';

const shared = [{ from: 1, to: 1, same: 1 }];
const file = (path: string, length: number, parts: typeof shared) => ({
  path,
  text: 'x'.repeat(length),
  linesBefore: 0,
  parts,
});
const shown = (...texts: ReturnType<typeof file>[]) =>
  shownTexts({ at: 'left', name: 'ada', texts }).map(({ path }) => path);

it('a long file without shared code does not hide the shared ones', () => {
  expect(shown(file('table.ts', 600_000, []), file('raft.ts', 100, shared))).toEqual(['raft.ts']);
});

it('shared files past the limit are not shown', () => {
  expect(shown(file('a.ts', 300_000, shared), file('b.ts', 300_000, shared))).toEqual(['a.ts']);
});
