import { expect, it } from 'vitest';
import { freshState, step } from '../../trace/events.test-helper.ts';
import { changesOf } from './changes.ts';

it("names the changed part of a submission's own field", () => {
  const stateWith = (next: number) => ({
    ...freshState,
    progress: { s2: { mode: 'probe', next } },
  });
  const event = step({ n: 1, from: stateWith(4), to: stateWith(5) });
  expect(changesOf(event)).toEqual(['progress.s2.next: 4 → 5']);
});
