import { describe, expect, it } from 'vitest';
import { Copier, frozen } from './copy-out.ts';
import { TEXT_MAX, VALUES_MAX } from './refused.ts';

/** Copies a step whose state has a field of its own, while the submission's counter grows by `run`. */
function copied(value: unknown, before: object | null = null): unknown {
  const copier = new Copier();
  let ticks = 0;
  const state = counted(value, () => {
    ticks += 1;
  });
  return copier.copyOut({ state, effects: [] }, { before, given: null }, () => ticks);
}

/** A state with a value. Functions of the value count ticks, like instrumented code. */
function counted(value: unknown, tick: () => void): object {
  return { x: typeof value === 'function' ? value(tick) : value };
}

function copyOfState<State>(state: State, before: object): State {
  const step = new Copier().copyOut({ state, effects: [] }, { before, given: null }, () => 0);
  return (step as { state: State }).state;
}

function nested(depth: number): unknown {
  let value: unknown = 1;
  for (let level = 0; level < depth; level++) value = [value];
  return value;
}

describe('a copy', () => {
  it('is equal, shares nothing and is frozen', () => {
    const value = { list: [1, 'a', null, true, { deep: [] }], none: undefined };
    const { state } = copied(value) as { state: { x: typeof value } };
    expect(state.x).toEqual(value);
    expect(state.x).not.toBe(value);
    expect(state.x.list).not.toBe(value.list);
    expect(Object.isFrozen(state.x) && Object.isFrozen(state.x.list)).toBe(true);
  });

  const head = { from: 'a', to: 'b', term: 1 };
  const place = { prevLogIndex: 0, prevLogTerm: 0 };
  it.each([
    { type: 'AppendEntriesRequest', ...head, ...place, entries: [{ term: 1 }], leaderCommit: 0 },
    { type: 'AppendEntriesResponse', ...head, success: true, matchIndex: 2 },
    { type: 'AppendEntriesResponse', ...head, matchIndex: 2, success: true },
    { type: 'AppendEntriesResponse', ...head, success: false },
    { type: 'AppendEntriesResponse', ...head, success: false, matchIndex: 0, conflictIndex: 1 },
  ])('of a message keeps its fields in their order, and checks each: %j', (message) => {
    const copyOfSending = (sent: object): unknown =>
      new Copier().copyOut(
        { state: {}, effects: [{ type: 'send', message: sent }] },
        { before: null, given: null },
        () => 0,
      );
    const [effect] = (copyOfSending(message) as { effects: { message: object }[] }).effects;
    expect(JSON.stringify(effect?.message)).toBe(JSON.stringify(message));
    expect(effect?.message).not.toBe(message);
    expect(Object.isFrozen(effect?.message)).toBe(true);
    for (const name of Object.keys(message)) {
      expect(() => copyOfSending({ ...message, [name]: () => 1 })).toThrow(name);
    }
  });

  it('shares unchanged parts, and copies each object once', () => {
    const copier = new Copier();
    const log = frozen([{ term: 1 }]);
    const shared = { a: 1 };
    const before = { x: log };
    const step = copier.copyOut(
      { state: { x: [...log, shared], y: shared }, effects: [] },
      { before, given: null },
      () => 0,
    ) as { state: { x: readonly unknown[]; y: unknown } };
    expect(step.state.x[0]).toBe(log[0]);
    expect(step.state.x[1]).toBe(step.state.y);
    expect(step.state.y).not.toBe(shared);
  });

  it('keeps one log for the state, the disk and later steps', () => {
    const copier = new Copier();
    const log = [{ term: 1 }];
    const returned = { state: { log }, effects: [{ type: 'persist', state: { log } }] };
    const context = { before: null, given: null };
    const first = copier.copyOut(returned, context, () => 0) as typeof returned;
    expect(first.effects[0]?.state.log).toBe(first.state.log);
    expect(Object.isFrozen(first.effects[0]?.state)).toBe(true);
    const second = copier.copyOut(first, context, () => 0) as typeof returned;
    expect(second.state.log).toBe(first.state.log);
  });

  it('freezes the entries of a message, and shares them with the log', () => {
    const entries = [{ term: 1 }];
    const step = {
      state: { log: [...entries] },
      effects: [{ type: 'send', message: { entries } }],
    };
    const copy = new Copier().copyOut(step, { before: null, given: null }, () => 0) as typeof step;
    const sent = copy.effects[0]?.message.entries;
    expect(copy).toEqual(step);
    expect([Object.isFrozen(entries), Object.isFrozen(sent)]).toEqual([false, true]);
    expect(sent?.[0]).toBe(copy.state.log[0]);
    expect(sent?.[0]).not.toBe(entries[0]);
  });

  it('reuses the old entries of a cloned log, in the state and on the disk', () => {
    const before = frozen({ log: [{ term: 1, payload: [{}] }], snapshot: { data: [1] } });
    const step = {
      state: structuredClone(before),
      effects: [{ type: 'persist', state: structuredClone(before) }],
    };
    const copy = new Copier().copyOut(step, { before, given: null }, () => 0) as typeof step;
    for (const state of [copy.state, copy.effects[0]?.state]) {
      expect(state?.log[0]).toBe(before.log[0]);
      expect(state?.snapshot).toBe(before.snapshot);
    }
  });

  it('keeps references into the log, even among equal entries', () => {
    const [old, first, last] = [{ payload: {} }, { payload: {} }, { payload: {} }];
    const state = copyOfState(
      { last, log: [first, last], payload: first.payload },
      { last: old, log: [old], payload: old.payload },
    );
    expect(state.log.indexOf(state.last)).toBe(1);
    expect(state.payload).toBe(state.log[0]?.payload);
  });

  it('never mistakes a changed value for the old one', () => {
    const values = [
      0,
      null,
      '0',
      [],
      {},
      [0],
      [0, 0],
      { 0: 0 },
      { a: 0 },
      { a: 0, b: 0 },
      { b: 0, a: 0 },
      { length: 0 },
    ];
    for (const old of values) {
      for (const value of values) {
        const text = JSON.stringify(copyOfState({ log: [{ value }] }, { log: [{ value: old }] }));
        expect(text).toBe(JSON.stringify({ log: [{ value }] }));
      }
    }
  });

  it('leaves out fields with symbols as names and non-enumerable fields', () => {
    const value = Object.defineProperty({ a: 1, [Symbol('s')]: 2 }, 'hidden', { value: 3 });
    expect(copied(value)).toEqual({ state: { x: { a: 1 } }, effects: [] });
  });
});

describe('an error names the field of', () => {
  const cases: readonly (readonly [string, unknown, string])[] = [
    ['a function', [() => () => 1], 'state.x[0] is a function'],
    ['a symbol', { a: Symbol('s') }, 'state.x.a is a symbol'],
    ['a Map', new Map(), 'state.x is a Map, which JSON cannot hold. Convert it to a plain object'],
    ['a Set', new Set(), 'state.x is a Set, which JSON cannot hold. Convert it to an array'],
    ['a Promise', Promise.resolve(), 'state.x is a Promise, which JSON cannot hold. Return the'],
    [
      'an object of a class',
      new (class A {})(),
      'state.x is an object of a class, which JSON cannot hold. Copy its data',
    ],
    [
      'a getter',
      (tick: () => void) => ({
        get a() {
          tick();
          return 1;
        },
      }),
      'state.x.a is a getter',
    ],
    [
      'a proxy',
      (tick: () => void) =>
        new Proxy(
          { a: 1 },
          {
            get(target, key) {
              tick();
              return Reflect.get(target, key);
            },
          },
        ),
      'state.x is a proxy',
    ],
    ['too deep', nested(1_000), 'is nested too deeply'],
    ['too many', new Array(VALUES_MAX + 1), 'state.x is too large'],
    ['too long', ['a'.repeat(TEXT_MAX + 1)], 'state.x[0] is too long'],
    ['a field named __proto__', JSON.parse('{"__proto__": 1}'), 'state.x.__proto__ has a name'],
    [
      'a list that does not spread',
      Object.assign([1], { [Symbol.isConcatSpreadable]: false }),
      'a value changes while it is read',
    ],
  ];
  it.each(cases)('%s', (_, value, text) => {
    expect(() => copied(value)).toThrow(text);
  });

  it.each([
    [{ entries: [() => 1] }, 'message.entries[0] is a function'],
    [{ entries: new Array(VALUES_MAX + 1) }, 'message.entries is too large'],
    [JSON.parse('{"__proto__": {}}'), 'message.__proto__ has a name'],
  ])('invalid message %#', (message, text) => {
    const step = { state: {}, effects: [{ type: 'send', message }] };
    expect(() => new Copier().copyOut(step, { before: null, given: null }, () => 0)).toThrow(text);
  });

  it('a cycle', () => {
    const cycle: unknown[] = [];
    cycle.push(cycle);
    expect(() => copied(cycle)).toThrow('is nested too deeply or contains itself');
  });
});
