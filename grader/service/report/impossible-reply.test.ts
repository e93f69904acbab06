import { describe, expect, it } from 'vitest';
import type { Json } from '../../../skeleton/contract/index.ts';
import type { Operation } from '../../../skeleton/contract/service.ts';
import { storeModel } from '../model.ts';
import type { ClientCall } from './call-words.ts';
import { impossibleReply } from './impossible-reply.ts';
import { textLanes } from './text-lanes.ts';

const get = (key = 'x'): Operation => ({ type: 'get', key });
const put = (value: string, key = 'x'): Operation => ({ type: 'put', key, value });
const append = (value: string): Operation => ({ type: 'append', key: 'x', value });

/** A call from one event to another, or without a reply. */
function call(client: string, input: Operation, [calledAt, at, output]: Timing): ClientCall {
  const answer = at === undefined ? null : { at, output: output ?? null };
  return { client, input, calledAt, answer };
}
type Timing = readonly [calledAt: number, returnedAt?: number, output?: Json];

function sentence(...calls: readonly ClientCall[]): string {
  return impossibleReply(storeModel, calls, calls.at(-1) as ClientCall);
}

describe('the sentence about an impossible reply', () => {
  it('names a write that ran twice', () => {
    expect(sentence(call('c1', append('a'), [1, 2, 1]), call('c2', get(), [3, 4, 'aa']))).toBe(
      `c2's get("x") returned "aa", but it must return "a". The reply fits a store that ran c1's append("x", "a") twice.`,
    );
    expect(sentence(call('c1', append('a'), [1, 2, 2]))).toBe(
      `c1's append("x", "a") returned 2, but it must return 1. The reply fits a store that ran this call twice.`,
    );
  });

  it('names the first write that a stale reply misses', () => {
    const writes = [call('c1', append('a'), [1, 2, 1]), call('c1', append('b'), [3, 4, 2])];
    expect(sentence(...writes, call('c2', get(), [5, 6, null]))).toBe(
      `c2's get("x") returned null, but it must return "ab". The reply fits a store that missed c1's append("x", "a"), which returned before this call began.`,
    );
  });

  it('names a lost write, although a later one is there', () => {
    const lost = call('c1', put('a'), [1, 2]);
    const later = call('c2', append('b'), [3]);
    expect(sentence(lost, later, call('c1', get(), [4, 5, 'b']))).toBe(
      `c1's get("x") returned "b", but it must return "ab" or "a". The reply fits a store that missed c1's put("x", "a"), which returned before this call began.`,
    );
  });

  it('names both causes if the history cannot tell them apart', () => {
    const writes = [call('c1', put('a'), [1, 2]), call('c1', put('b'), [3, 4])];
    expect(sentence(...writes, call('c2', get(), [5, 6, 'a']))).toContain(
      `missed c1's put("x", "b"), which returned before this call began, or that ran c1's put("x", "a") twice.`,
    );
  });

  it('names a read that has already seen an open write', () => {
    const calls = [call('c1', put('a'), [1]), call('c2', get(), [2, 3, 'a'])];
    expect(sentence(...calls, call('c3', get(), [4, 5, null]))).toContain(
      `is older than c2's get("x"), which returned "a" before this call began.`,
    );
  });

  it('names the call whose reply it may be, and guesses nothing else', () => {
    const calls = [call('c1', put('a', 'y'), [1, 2]), call('c1', get('y'), [3, 4, 'a'])];
    expect(sentence(...calls, call('c1', get(), [5, 6, 'a']))).toBe(
      `c1's get("x") returned "a", but it must return null. The reply fits another call: c1's get("y").`,
    );
    expect(sentence(...calls, call('c1', get(), [5, 6, { value: null }]))).toBe(
      `c1's get("x") returned {"value":null}, but it must return null.`,
    );
  });

  it('keeps the ends of long values, where appends differ', () => {
    const long = 'v'.repeat(500);
    const text = sentence(
      call('c1', put(`${long}1`), [1, 2]),
      call('c1', get(), [3, 4, `${long}2`]),
    );
    expect(text).toMatch(/returned "v+…v+2", but it must return "v+…v+1"\.$/);
  });
});

describe('the lanes in text', () => {
  it('show which calls overlap', () => {
    const failed = call('c2', get(), [10, 14, null]);
    const calls = [call('c1', put('a'), [4, 9]), call('c3', append('b'), [6]), failed];
    expect(textLanes(calls, { failed })).toEqual([
      'The calls on the key "x":',
      '  c1    ├─ put("a") → null ─┤',
      '  c2                           ├─ get() → null ─┤ ✗',
      '  c3       ├─ append("b") ────────────────────── no return',
      '  step  #4 #6               #9 #10              #14',
    ]);
  });

  it('fit 80 columns, and keep the calls that explain the failure', () => {
    const calls = Array.from({ length: 30 }, (_, at) =>
      call('c1', put(`v${at}`), [2 * at + 1, 2 * at + 2]),
    );
    const lines = textLanes(calls, { failed: calls.at(-1), needed: [calls[0]] });
    expect(lines[0]).toBe('2 of the 30 calls on the key "x":');
    expect(lines[1]).toMatch(/put\("v0"\).*put\("v29"\).*✗$/);
    expect(Math.max(...lines.map(({ length }) => length))).toBeLessThanOrEqual(78);
  });
});
