import { describe, expect, it } from 'vitest';
import type {
  Effect,
  Message,
  PersistentState,
  ServerState,
} from '../../skeleton/contract/index.ts';
import { entry, freshState } from '../trace/events.test-helper.ts';
import { checkEffect, checkMessage, checkState } from './shape.ts';

/** The message of the error, or `null` if there is none. */
function complaint(check: () => unknown): string | null {
  try {
    check();
    return null;
  } catch (error) {
    return error instanceof Error ? error.message : String(error);
  }
}

/** Wrong values for each kind of field; `undefined` means that the field is missing. */
const notWhole = [undefined, null, '4', -1, 1.5, Number.NaN, 2 ** 53];
const notId = [undefined, null, 4, ['n1']];
const notIdOrNull = [undefined, 4, ['n1']];
const notTruth = [undefined, null, 0, 'true'];
const notList = [undefined, null, 'n1', { 0: 'n1' }];
const notText = [undefined, null, 4, ['a']];
const notSnapshot = [undefined, 4, 'data', true];
const notObject = [undefined, null, 4, 'n1'];
const notIndexes = [...notObject, [1], new Map()];
const notIndex = [null, '4', 1.5];
const notJson = [undefined, new Map(), Number.NaN, () => 1];

const snapshot = { lastIncludedIndex: 3, lastIncludedTerm: 1, servers: ['n1'], data: { a: [1] } };
const config = { term: 1, payload: { kind: 'config', servers: ['n1', 'n2'] } } as const;
const noop = { term: 1, payload: { kind: 'noop' } } as const;
const head = { from: 'n1', to: 'n2', term: 4 };

const messages: { readonly [T in Message['type']]: Extract<Message, { type: T }> } = {
  RequestVoteRequest: { type: 'RequestVoteRequest', ...head, lastLogIndex: 3, lastLogTerm: 2 },
  RequestVoteResponse: { type: 'RequestVoteResponse', ...head, voteGranted: true },
  AppendEntriesRequest: {
    type: 'AppendEntriesRequest',
    ...head,
    prevLogIndex: 0,
    prevLogTerm: 0,
    entries: [entry(1, { put: ['x'] }), config, noop],
    leaderCommit: 0,
  },
  AppendEntriesResponse: {
    type: 'AppendEntriesResponse',
    ...head,
    success: false,
    matchIndex: 0,
    conflictIndex: 4,
    conflictTerm: 2,
  },
  InstallSnapshotRequest: { type: 'InstallSnapshotRequest', ...head, snapshot },
  InstallSnapshotResponse: { type: 'InstallSnapshotResponse', ...head, matchIndex: 3 },
  Custom: { type: 'Custom', ...head, name: 'PreVote', body: { term: 5 } },
};

const effects: { readonly [T in Effect['type']]: Extract<Effect, { type: T }> } = {
  persist: {
    type: 'persist',
    state: {
      currentTerm: 1,
      votedFor: 'n1',
      log: [entry(1, { put: ['x'] }), config, noop],
      snapshot,
    },
  },
  send: { type: 'send', message: messages.RequestVoteResponse },
  setTimer: { type: 'setTimer', timer: 'election', ms: 0.5 },
  cancelTimer: { type: 'cancelTimer', timer: 'heartbeat' },
  apply: { type: 'apply', index: 1, entry: config },
  restore: { type: 'restore', snapshot },
  accepted: { type: 'accepted', index: 1, term: 1 },
  rejected: { type: 'rejected', leaderId: null },
  note: { type: 'note', text: 'why' },
};

const state: ServerState = {
  ...freshState,
  currentTerm: 4,
  votedFor: 'n1',
  role: 'leader',
  leaderId: 'n1',
  log: [entry(4, { put: ['x'] }), config, noop],
  snapshot,
  votesGranted: ['n1', 'n2'],
  nextIndex: { n2: 1, n3: 4 },
  matchIndex: { n2: 0, n3: 3 },
};

/** A copy with another value at a path such as `entries[1].term`; `undefined` deletes the field. */
function withField(whole: unknown, path: string, value: unknown): never {
  const copy: unknown = structuredClone(whole);
  const keys = path.split(/[.[\]]+/).filter((key) => key !== '');
  const last = keys.pop() ?? '';
  const inner = keys.reduce<unknown>((part, key) => Reflect.get(Object(part), key), copy);
  if (value === undefined && !Array.isArray(inner)) Reflect.deleteProperty(Object(inner), last);
  else Reflect.set(Object(inner), last, value);
  return copy as never;
}

type Rows = Readonly<Record<string, readonly unknown[]>>;

function entryRows(path: string): Rows {
  return {
    [path]: notObject,
    [`${path}.term`]: notWhole,
    [`${path}.payload`]: notObject,
    [`${path}.payload.kind`]: [undefined, 'Command', 1],
  };
}

/** The wrong values for a list of a command, a configuration and a no-op. */
function logRows(path: string): Rows {
  return {
    [path]: notList,
    ...entryRows(`${path}[0]`),
    [`${path}[0].payload.command`]: notJson,
    [`${path}[0].payload.command.put[0]`]: notJson,
    ...entryRows(`${path}[1]`),
    [`${path}[1].payload.servers`]: notList,
    [`${path}[1].payload.servers[1]`]: notId,
    ...entryRows(`${path}[2]`),
  };
}

function snapshotRows(path: string): Rows {
  return {
    [path]: notSnapshot,
    [`${path}.lastIncludedIndex`]: [...notWhole, 0],
    [`${path}.lastIncludedTerm`]: notWhole,
    [`${path}.servers`]: notList,
    [`${path}.servers[0]`]: notId,
    [`${path}.data`]: notJson,
    [`${path}.data.a[0]`]: notJson,
  };
}

const diskRows: Rows = {
  currentTerm: notWhole,
  votedFor: notIdOrNull,
  ...logRows('log'),
  ...snapshotRows('snapshot'),
};

const stateRows: Rows = {
  ...diskRows,
  role: [...notId, 'Leader'],
  leaderId: notIdOrNull,
  commitIndex: notWhole,
  lastApplied: notWhole,
  votesGranted: notList,
  'votesGranted[1]': notId,
  nextIndex: notIndexes,
  'nextIndex.n3': notIndex,
  matchIndex: notIndexes,
  'matchIndex.n2': notIndex,
};

const headRows: Rows = { from: notId, to: notId, term: notWhole, type: [undefined, 'Vote', 1] };

const messageRows: Readonly<Record<Message['type'], Rows>> = {
  RequestVoteRequest: { lastLogIndex: notWhole, lastLogTerm: notWhole },
  RequestVoteResponse: { voteGranted: notTruth },
  AppendEntriesRequest: {
    prevLogIndex: notWhole,
    prevLogTerm: notWhole,
    ...logRows('entries'),
    leaderCommit: notWhole,
  },
  AppendEntriesResponse: {
    success: notTruth,
    matchIndex: notWhole,
    conflictIndex: notWhole.slice(1),
    conflictTerm: notWhole.slice(1),
  },
  InstallSnapshotRequest: { ...snapshotRows('snapshot'), snapshot: [...notSnapshot, null] },
  InstallSnapshotResponse: { matchIndex: notWhole },
  Custom: { name: notText, body: notJson, 'body.term': notJson.slice(1) },
};

const effectRows: Readonly<Record<Effect['type'], Rows>> = {
  persist: { ...under('state', diskRows), state: notObject },
  send: { ...under('message', headRows), message: notObject },
  setTimer: { timer: [undefined, 'vote', 1], ms: [undefined, null, '4', -1, Number.NaN, 1 / 0] },
  cancelTimer: { timer: [undefined, 'vote', 1] },
  apply: { index: notWhole, ...entryRows('entry') },
  restore: { ...snapshotRows('snapshot'), snapshot: [...notSnapshot, null] },
  accepted: { index: notWhole, term: notWhole },
  rejected: { leaderId: notIdOrNull },
  note: { text: notText },
};

function under(path: string, rows: Rows): Rows {
  return Object.fromEntries(Object.entries(rows).map(([inner, all]) => [`${path}.${inner}`, all]));
}

/** Checks that the error for every wrong value starts with the path of its field. */
function expectNamed(
  whole: object,
  rows: Rows,
  check: (value: never) => unknown,
  prefix = '',
): void {
  for (const [path, values] of Object.entries(rows)) {
    for (const value of values) {
      const said = complaint(() => check(withField(whole, path, value)));
      expect(said, `${path} = ${String(value)}`).toMatch(/ is .*; it must be |, which is not JSON/);
      expect(said?.split(' is ')[0]).toBe(`${prefix}${path}`);
    }
  }
}

function hasWhy(whole: { readonly type: string }): string {
  const fields = Object.keys(whole).join(', ');
  return `has a field \`why\`, which \`${whole.type}\` does not have. Its fields are ${fields}.`;
}

describe('a state', () => {
  it('with the fields of the contract is accepted', () => {
    expect(complaint(() => checkState(null, structuredClone(state)))).toBeNull();
    expect(complaint(() => checkState(state, { ...state, snapshot: null, log: [] }))).toBeNull();
    expect(complaint(() => checkState(null, { ...state, leaderId: null }))).toBeNull();
  });

  it('with a wrong field is refused, and the error has its path', () => {
    expectNamed(state, stateRows, (value) => checkState(null, value), 'state.');
    expectNamed(state, stateRows, (value) => checkState(freshState, value), 'state.');
  });

  it('must be a plain object', () => {
    class State {}
    for (const [value, name] of [
      [undefined, 'undefined'],
      [4, '4'],
      [[], 'an array'],
      [Object.assign(new State(), state), 'a State'],
    ] as const) {
      const said = complaint(() => checkState(null, value as never));
      expect(said).toBe(`state is ${name}; it must be a plain object`);
    }
  });

  it('can have additional fields if they are JSON', () => {
    const mine = { heard: { n2: [1, 'x', null] }, round: 3 };
    expect(complaint(() => checkState(null, { ...state, ...mine }))).toBeNull();
    expect(Object.isFrozen(mine.heard.n2)).toBe(true);
    const said = complaint(() =>
      checkState(state, { ...state, seen: { by: [new Set()] } } as never),
    );
    expect(said).toBe('state.seen.by[0] is a Set, which is not JSON');
  });
});

describe('a message', () => {
  for (const message of Object.values(messages)) {
    it(`${message.type} with all fields is accepted and deeply frozen`, () => {
      const copy = structuredClone(message);
      expect(complaint(() => checkMessage(copy, null))).toBeNull();
      expect(isDeepFrozen(copy)).toBe(true);
    });

    it(`${message.type} with a wrong field is refused, and the error has its path`, () => {
      const rows = { ...headRows, ...messageRows[message.type] };
      expectNamed(message, rows, (value) => checkMessage(value, null), 'message.');
      expectNamed(message, rows, (value) => checkMessage(value, freshState), 'message.');
    });

    it(`${message.type} has no other fields`, () => {
      const said = complaint(() => checkMessage({ ...message, why: 1 } as never, null));
      expect(said).toBe(`message ${hasWhy(message)}`);
    });
  }

  it('can be a changed copy of another one', () => {
    const { RequestVoteRequest: request, RequestVoteResponse: response } = messages;
    expect(complaint(() => checkMessage({ ...request, ...response }, null))).toBeNull();
  });

  it('AppendEntriesResponse can leave out its hints', () => {
    const { conflictIndex: _index, conflictTerm: _term, ...rest } = messages.AppendEntriesResponse;
    expect(complaint(() => checkMessage({ ...rest }, null))).toBeNull();
    const undefinedHints = { ...rest, conflictIndex: undefined, conflictTerm: undefined };
    expect(complaint(() => checkMessage(undefinedHints as never, null))).toBeNull();
  });

  it('must not be missing', () => {
    expect(complaint(() => checkMessage(null as never, null))).toBe(
      'message is null; it must be a message',
    );
  });
});

describe('an effect', () => {
  for (const effect of Object.values(effects)) {
    it(`${effect.type} with all fields is accepted and deeply frozen`, () => {
      const copy = structuredClone(effect);
      expect(complaint(() => checkEffect(copy, freshState, null))).toBeNull();
      expect(isDeepFrozen(copy)).toBe(true);
    });

    it(`${effect.type} with a wrong field is refused, and the error has its path`, () => {
      const rows = { type: [undefined, 'Persist', 1], ...effectRows[effect.type] };
      expectNamed(effect, rows, (value) => checkEffect(value, freshState, null));
    });

    it(`${effect.type} has no other fields`, () => {
      for (const why of [1, undefined]) {
        const said = complaint(() => checkEffect({ ...effect, why } as never, freshState, null));
        expect(said).toBe(hasWhy(effect));
      }
    });
  }

  it('must not be missing', () => {
    for (const value of [undefined, null, 4, 'persist']) {
      const said = complaint(() => checkEffect(value as never, freshState, null));
      expect(said).toMatch(/^is .*; it must be an effect$/);
    }
  });
});

it.each([
  [{ ...effects.send, voteGranted: true }, 'message.voteGranted'],
  [{ ...effects.persist, votedFor: 'n1' }, 'state.votedFor'],
])('a field at the wrong level is named with its place', (effect, place) => {
  const said = complaint(() => checkEffect(effect, freshState, null));
  expect(said).toMatch(new RegExp(`does not have\\. Did you mean \`${place}\`\\?$`));
});

describe('a persist', () => {
  it('of the state itself is frozen, so that a restart cannot change the disk', () => {
    const whole: ServerState = { ...state };
    checkState(null, whole);
    checkEffect({ type: 'persist', state: whole }, whole, null);
    expect(Object.isFrozen(whole)).toBe(true);
  });

  it('can have additional fields', () => {
    const saved: PersistentState = { ...effects.persist.state };
    const persisting = (state: PersistentState) =>
      complaint(() => checkEffect({ type: 'persist', state }, freshState, null));
    const mine = { ...saved, epoch: { at: [1] } };
    expect(persisting(mine)).toBeNull();
    expect(isDeepFrozen(mine.epoch)).toBe(true);
    const said = persisting({ ...saved, at: new Date() } as never);
    expect(said).toBe('state.at is a Date, which is not JSON');
  });
});

function isDeepFrozen(value: unknown): boolean {
  if (typeof value !== 'object' || value === null) return true;
  return Object.isFrozen(value) && Object.values(value).every(isDeepFrozen);
}
