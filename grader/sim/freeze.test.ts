import { expect, it, vi } from 'vitest';
import { freshState } from '../trace/events.test-helper.ts';
import { checkState } from './shape.ts';

it("reads only the new parts of a Raft's own field", () => {
  const ownKeys = vi.fn(Reflect.ownKeys);
  const store = new Proxy({}, { ownKeys });
  const stateWith = (sent: unknown) => ({ ...freshState, transfer: { store, sent } });
  const [before, after] = [stateWith([1]), stateWith([2])];
  checkState(null, before);
  ownKeys.mockClear();
  checkState(before, after);
  expect(ownKeys).not.toHaveBeenCalled();
  expect(Object.isFrozen(after.transfer.sent)).toBe(true);
  expect(() => checkState(after, stateWith([new Map()]))).toThrow('state.transfer.sent[0]');
});
