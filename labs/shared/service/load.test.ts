import { expect, it } from 'vitest';
import type { ServiceWorld } from '../../../grader/service/index.ts';
import { mustReturnDespite } from './load.ts';
import { Caller, get, PROGRESS_MS } from './stage.ts';

it('gives a call that is older than the load its whole time', () => {
  const began = 4_000;
  const world = {
    now: began,
    packets: [],
    client: () => ({ open: { calledAt: 0, operation: get('x') } }),
    until(_isDone: () => boolean, ms: number) {
      world.now += ms;
    },
    stalled(text: string) {
      throw new Error(text);
    },
  };
  const stuck = world as unknown as ServiceWorld;
  const load = { of: 'writes', everyMs: 100, request: () => null } as const;
  expect(() => mustReturnDespite(stuck, new Caller(stuck, 'c1'), load)).toThrow('steady writes');
  expect(world.now).toBe(began + PROGRESS_MS);
});
