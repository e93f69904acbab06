import { expect, it } from 'vitest';
import { safeHabits } from './cap.test-helper.ts';
import { findBrokenEdits } from './edits.ts';
import { habits } from './habits.ts';
import { pairs } from './pairs.test-helper.ts';
import { testedServices } from './services.ts';
import { testedRafts } from './tested-rafts.ts';

it('the edits of all mutants and variants apply, and leave no undeclared name', () => {
  const all = [...testedRafts, ...testedServices, ...Object.values(safeHabits)];
  expect(findBrokenEdits([...all, ...habits]).join('\n')).toBe('');
});

it('the edits of each pair of mutants apply together', () => {
  const both = pairs.map(({ unsafe, harmless, raft }) => ({
    ...raft,
    id: `${unsafe.id} with ${harmless.id}`,
  }));
  expect(findBrokenEdits(both).join('\n')).toBe('');
});
