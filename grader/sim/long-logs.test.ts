import { describe, expect, it } from 'vitest';
import type { ServerState } from '../../skeleton/contract/index.ts';
import { appendEntries, entry, freshState } from '../trace/events.test-helper.ts';
import { persist } from './servers.test-helper.ts';
import { checkEffect, checkMessage, checkState } from './shape.ts';

describe('in a log of 10,000 entries, only changed entries are checked', () => {
  const long = Array.from({ length: 10_000 }, (_, at) => entry(4, at));
  const before: ServerState = { ...freshState, currentTerm: 4, log: long };

  /** A log that counts the reads of its entries. */
  function counting(log: readonly ServerState['log'][number][]) {
    const looks = { count: 0 };
    const proxy = new Proxy([...log], {
      get(target, key, receiver) {
        if (typeof key === 'string' && /^\d+$/.test(key)) looks.count++;
        return Reflect.get(target, key, receiver);
      },
    });
    return { log: proxy, looks };
  }

  it('when an entry is appended, to the same log or to a copy', () => {
    const appended = counting([...long, entry(4, 'new')]);
    expect(checkState(before, { ...before, log: appended.log })).toBe(10_001);
    expect(appended.looks.count).toBeLessThan(200);

    const copied = counting([...structuredClone(long), entry(4, 'new')]);
    expect(checkState(before, { ...before, log: copied.log })).toBe(10_001);
    expect(copied.looks.count).toBeLessThan(400);
  });

  it('when the log of the state is persisted, or a copy of it', () => {
    const shared = counting([...long, entry(4, 'new')]);
    const after = { ...before, log: shared.log };
    const { looks } = shared;
    checkEffect(persist(4, shared.log), after, before);
    expect(looks.count).toBe(0);
    checkEffect(persist(4, [...long, entry(4, 'new')]), after, before);
    expect(looks.count).toBe(0);

    const copy = counting([...long, entry(4, 'new')]);
    checkEffect(persist(4, copy.log), { ...before, log: [...long] }, before);
    expect(copy.looks.count).toBeLessThan(200);
  });

  it('when some of it is sent', () => {
    const own = counting(long);
    const entries = long.slice(5000, 5010);
    const message = appendEntries({ prevLogIndex: 5000, entries });
    checkMessage(message, { ...before, log: own.log });
    expect(own.looks.count).toBe(10);
  });

  it('but all of them when the whole log is new', () => {
    const booted = counting(long);
    expect(checkState(null, { ...before, log: booted.log })).toBe(1);
    expect(booted.looks.count).toBeGreaterThanOrEqual(10_000);
  });
});
