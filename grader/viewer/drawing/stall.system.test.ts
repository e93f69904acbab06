import { describe, expect, it } from 'vitest';
import { describeLastSteps } from '../../run/report/last-steps.ts';
import { isIdle } from '../../run/report/story.ts';
import { stalledView } from './stall.test-helper.ts';

describe('the picture of a run without progress', () => {
  it.each([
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
  ] as const)('%s in %s opens at #%i, and has few columns', async (mutant, scenario, n, text) => {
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
});
