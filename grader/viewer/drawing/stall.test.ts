import { describe, expect, it } from 'vitest';
import { foldRange, foldWords } from './folds.ts';
import { pictureOf } from './picture.ts';
import { stalledView } from './stall.test-helper.ts';
import { stalledRun } from './stall.ts';

describe('the picture of a run without progress', () => {
  it('shows one round, and folds the others', async () => {
    const { run, runView } = await stalledView('timeouts-are-all-the-same', '2A.1');
    expect(run.folds?.map((fold) => [foldRange(fold), ...foldWords(fold)])).toEqual([
      ['#22–#1998', '15 steps', 'up to 132 more times'],
    ]);
    expect(runView.selection.value.moments).toHaveLength(19);
  });

  it('opens a fold for a search, and closes it again', async () => {
    const { runView } = await stalledView('believes-in-its-leader-for-ever', '2E.17');
    const { length } = runView.selection.value.moments;
    expect(runView.find('(candidate, term 20) has')).toBe(true);
    expect(runView.current.value?.event.n).toBe(102);
    expect(runView.selection.value.moments).toHaveLength(length + 83);
    runView.toggle(runView.fold ?? expect.fail('the step must be in a fold'));
    expect(runView.current.value?.event.n).toBe(110);
    expect(runView.selection.value.moments).toHaveLength(length);
  });

  it('is empty for a run without events', () => {
    const run = { scenario: '', seed: 1, attempt: 1, servers: [], puppets: [], initial: [] };
    expect(stalledRun(pictureOf({ run, events: [] })).moments).toEqual([]);
  });
});
