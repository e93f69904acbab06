import { expect, it } from 'vitest';
import { formatParts } from './sheet-text.ts';

it('draws logs by index, and marks the step that the change spoils', () => {
  const entries = [1, 2, 3].map((index) => ({ index, term: 1, command: `x = ${index}` }));
  const contrast = { changed: 's2 has `x = 1` at index 1.', original: 's2 has none.' };
  const lines = formatParts(
    [
      { kind: 'story', steps: [{ text: 's1 wins.' }, { text: 's2 restarts.', contrast }] },
      {
        kind: 'logs',
        logs: [
          { label: 's1', snapshot: null, entries },
          { label: 's2', snapshot: { index: 2, term: 1 }, entries: [] },
        ],
      },
    ],
    { columns: 30, paint: (_, text) => text },
  );
  expect(lines).toEqual([
    '',
    ' 1. s1 wins.',
    ' 2. s2 restarts.',
    '    Changed code: s2 has',
    '    `x = 1` at index 1.',
    '    Unchanged code: s2 has',
    '    none.',
    '',
    '    index   1               2                  3',
    '    s1      term 1: x = 1   term 1: x = 2      term 1: x = 3',
    '    s2      …               snapshot, term 1',
  ]);
});
