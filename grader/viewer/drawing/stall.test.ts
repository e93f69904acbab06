import { signal } from '@preact/signals';
import { describe, expect, it } from 'vitest';
import { sample } from '../../all-cases.test-helper.ts';
import { describeLastSteps } from '../../report/last-steps.ts';
import { isIdle } from '../../report/story.ts';
import { failedIn } from '../pictures.test-helper.ts';
import { foldRange, foldWords } from './folds.ts';
import { pictureOf } from './picture.ts';
import { RunView } from './run-view.ts';
import { stalledRun } from './stall.ts';

async function stalledView(mutant: string, scenario: string) {
  const { verdict, recording } = await failedIn(mutant, scenario);
  expect(verdict).toBe('no progress');
  const run = stalledRun(pictureOf(recording));
  return { events: recording.events, run, runView: new RunView(signal(run)) };
}

describe('the picture of a run without progress', () => {
  it.each(
    sample(
      [
        ['believes-in-its-leader-for-ever', '2E.17', 83, 'the same 3 steps repeat 9 times'],
        ['timeouts-are-all-the-same', '2A.1', 6, 'the same 15 steps repeat 132 times'],
        ['deposed-leader-sleeps', '2A.24', 549, 's2 has no election timer'],
        ['one-heartbeat-only', '2A.2', 1064, 's2 has no timer'],
        ['lonely-server-waits', '2A.6', 2, 'the same step repeats 87 times'],
        ['never-goes-back', '2B.7', 2623, 'the same 4 steps repeat 40 times'],
        ['commit-index-never-in-heartbeats', '2B.2', 1845, 'the same 5 steps repeat 36 times'],
        ['no-vote-for-oneself-counted', '2A.5', 1669, 'Nothing new happens'],
        // The server has no timer, but needs none: it waits to be added.
        ['votes-for-no-stranger', '2E.32', 13, 'the same 2 steps repeat 196 times'],
      ] as const,
      2,
    ),
  )('%s in %s opens at #%i, and has few columns', async (mutant, scenario, n, text) => {
    const { events, run, runView } = await stalledView(mutant, scenario);
    expect(runView.current.value?.event.n).toBe(n);
    expect(run.opening?.text).toContain(text);
    expect(describeLastSteps('no progress', events).join('\n')).toContain(`  #${n} at `);
    expect(runView.layout.value.columns.length).toBeLessThan(90);
    // Folds hide events, but lose none.
    for (const fold of run.folds ?? []) runView.toggle(fold);
    const shown = new Set(runView.selection.value.moments.map(({ event }) => event));
    const missing = events.filter((event) => !shown.has(event) && !isIdle(event));
    expect(missing.filter((event) => event.kind !== 'step' || event.before !== null)).toEqual([]);
  });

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
    expect(runView.selection.value.moments).toHaveLength(length + 23);
    runView.toggle(runView.fold ?? expect.fail('the step must be in a fold'));
    expect(runView.current.value?.event.n).toBe(110);
    expect(runView.selection.value.moments).toHaveLength(length);
  });

  it('is empty for a run without events', () => {
    const run = { scenario: '', seed: 1, attempt: 1, servers: [], puppets: [], initial: [] };
    expect(stalledRun(pictureOf({ run, events: [] })).moments).toEqual([]);
  });
});
