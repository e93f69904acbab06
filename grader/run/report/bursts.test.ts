import { expect, it } from 'vitest';
import { playSchedule } from '../search/player.ts';
import { judgedReference, scheduleWith } from '../search/schedules.test-helper.ts';
import { foldBursts } from './bursts.ts';

const timeouts = (server: string, length: number) =>
  Array.from({ length }, () => ({ does: 'electionTimeout', server }) as const);

it('a burst keeps its first and its last step, and any step that must be shown', async () => {
  const schedule = scheduleWith(...timeouts('s1', 4), ...timeouts('s2', 12));
  const all = playSchedule(schedule, await judgedReference()).events.slice(3);
  const { events, lines } = foldBursts(all, ({ n }) => n === 14);
  expect(events.map(({ n }) => n)).toEqual([4, 5, 6, 7, 8, 13, 14, 15, 19]);
  expect([...lines].map(([{ n }, line]) => `${n} ${line}`)).toEqual([
    '8 … 4 more election timeouts',
    '15 … 3 more election timeouts',
  ]);
});
