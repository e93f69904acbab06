import { describe, expect, it } from 'vitest';
import type {
  AppendEntriesRequest,
  Json,
  Raft,
  ServerState,
} from '../../skeleton/contract/index.ts';
import type { Input } from '../trace/event.ts';
import { entry, freshState } from '../trace/events.test-helper.ts';
import { HandlerThrew, OutOfBudget } from './fault.ts';
import { Machine } from './machine.ts';
import {
  append,
  fault,
  lifeOf,
  obedient,
  order,
  persist,
  quietWorld,
  running,
  send,
  serverThat,
  start,
} from './servers.test-helper.ts';

const TIMEOUT: Input = { type: 'electionTimeout' };
const log = [entry(1, 'x'), entry(1, 'y')];

describe('a handler that returns', () => {
  const returning = (step: unknown) =>
    fault(running({ electionTimeout: () => step as never })).message;

  it('a frozen state, or the given state, is accepted', () => {
    const frozen: ServerState = Object.freeze({ ...freshState, currentTerm: 2, log });
    const machine = running({
      electionTimeout: () => ({ state: frozen, effects: Object.freeze([]) }),
      heartbeatTimeout: (state) => ({ state: { ...state, currentTerm: 3 }, effects: [] }),
    });
    expect(machine.call(TIMEOUT, quietWorld).state).toEqual(frozen);
    expect(machine.call({ type: 'heartbeatTimeout' }, quietWorld).state.currentTerm).toBe(3);
    expect(machine.state?.currentTerm).toBe(3);
    const again = running({});
    const { before, state } = again.call(TIMEOUT, quietWorld);
    expect(state).toBe(before);
  });

  it('no step: the error says what it must return', () => {
    const text = 'electionTimeout on n1 must return { state, effects: [...] }';
    for (const step of [undefined, null, 4, {}, { state: freshState }, Promise.resolve()]) {
      expect(returning(step)).toBe(text);
    }
    expect(returning({ state: freshState, effects: {} })).toBe(text);
  });

  it('a wrong state: the error names the handler and the field', () => {
    const state = { ...freshState, log: [entry(1, 'x'), { ...entry(1, 'y'), term: '4' }] };
    expect(returning({ state, effects: [] })).toBe(
      'electionTimeout on n1 returned an invalid state: state.log[1].term is "4"; it must be an integer ≥ 0',
    );
  });

  it('a wrong effect: the error names the effect and the field', () => {
    const effects = [persist(1), { type: 'note', text: 'fine' }];
    expect(returning({ state: freshState, effects: [...effects, { type: 'reboot' }] })).toBe(
      'electionTimeout on n1 returned an invalid effect: effects[2].type is "reboot"; it must be one of persist, send, setTimer, cancelTimer, apply, restore, accepted, rejected, note',
    );
    expect(returning({ state: freshState, effects: [...effects, undefined] })).toBe(
      'electionTimeout on n1 returned an invalid effect: effects[2] is undefined; it must be an effect',
    );
    const apply = { type: 'apply', index: 7, entry: undefined };
    expect(returning({ state: freshState, effects: [apply] })).toBe(
      'electionTimeout on n1 returned an invalid effect: effects[0].entry is undefined; it must be the entry at index 7',
    );
    const message = { ...append, from: 'n1', entries: [undefined] };
    expect(returning({ state: freshState, effects: [...effects, { type: 'send', message }] })).toBe(
      'electionTimeout on n1 returned an invalid effect: effects[2].message.entries[0] is undefined; it must be a log entry',
    );
  });

  it('a message in the name of another server is refused', () => {
    expect(returning({ state: freshState, effects: [send('n1', 'n2'), send('n2', 'n3')] })).toBe(
      'electionTimeout on n1 returned an invalid effect: effects[1].message.from is "n2"; it must be "n1", the sender',
    );
  });

  it('a message to nobody is refused', () => {
    const { cluster } = start({ raft: obedient() });
    expect(() => order(cluster, 'n1', [send('n1', 'n4')])).toThrow(
      'clientRequest on n1 sent a message to "n4", which is not in the cluster',
    );
  });
});

describe('a handler that throws', () => {
  it('is named with its server, and the exception is the cause', () => {
    const thrown = new Error('mine');
    const machine = running({
      handleAppendEntriesRequest() {
        throw thrown;
      },
    });
    const error = fault(machine, { type: 'deliver', message: append });
    expect(error).toBeInstanceOf(HandlerThrew);
    expect(error).toMatchObject({ server: 'n1', handler: 'handleAppendEntriesRequest' });
    expect(error.cause).toBe(thrown);
  });

  it('can be one that caught the error of an endless loop', () => {
    const machine = running({});
    const hidden = new Error('ran out');
    const refuse = () => {
      throw hidden;
    };
    machine.booted = { ...lifeOf(serverThat()), endCall: refuse };
    expect(fault(machine).cause).toBe(hidden);
  });
});

it('the loop turns of a search do not add up', () => {
  const machine = running({});
  machine.booted = { ...lifeOf(serverThat()), beginCall: () => 9_000_000 };
  for (let call = 1; call <= 20; call += 1) {
    machine.putBack(machine.state, machine.disk);
    expect(() => machine.call(TIMEOUT, quietWorld)).not.toThrow();
  }
});

it('a server has a limit of loop turns for the whole run', () => {
  const machine = running({});
  machine.booted = { ...lifeOf(serverThat()), beginCall: () => 9_000_000 };
  for (let call = 1; call <= 11; call += 1) machine.call(TIMEOUT, quietWorld);
  expect(() => machine.call(TIMEOUT, quietWorld)).toThrow(
    new OutOfBudget('n1 took more than 100 million loop turns and function calls in one run'),
  );
});

describe('every input', () => {
  const handlers: readonly (readonly [keyof Raft, Input])[] = [
    ['restart', { type: 'restart' }],
    ['electionTimeout', { type: 'electionTimeout' }],
    ['heartbeatTimeout', { type: 'heartbeatTimeout' }],
    ['clientRequest', { type: 'clientRequest', command: { put: 1 } }],
    ['takeSnapshot', { type: 'takeSnapshot', index: 4, data: 'data' }],
    ['changeServers', { type: 'changeServers', servers: ['n1'] }],
    ['handleAppendEntriesRequest', { type: 'deliver', message: append }],
    ...(
      [
        'RequestVoteRequest',
        'RequestVoteResponse',
        'AppendEntriesResponse',
        'InstallSnapshotRequest',
        'InstallSnapshotResponse',
        'Custom',
      ] as const
    ).map((type) => {
      const message = { ...append, type } as unknown as AppendEntriesRequest;
      return [`handle${type}`, { type: 'deliver', message }] as const;
    }),
  ];

  it.each(handlers)('calls one handler: %s', (handler, input) => {
    const called: unknown[] = [];
    const note = (name: string) => (state: ServerState | null, what: unknown) => {
      called.push(name, what);
      return { state: state ?? freshState, effects: [] };
    };
    const machine = running({});
    const names = Object.keys(serverThat());
    const raft = Object.fromEntries(names.map((name) => [name, note(name)]));
    machine.booted = lifeOf(raft as unknown as Raft);
    machine.call(input, quietWorld);
    expect(called[0]).toBe(handler);
    expect(called).toHaveLength(2);
    if (input.type === 'deliver') expect(called[1]).toBe(input.message);
    if (input.type === 'clientRequest') expect(called[1]).toEqual({ put: 1 } satisfies Json);
  });

  it('is refused by a machine that is down', () => {
    const machine = new Machine('n1', 0);
    expect(() => machine.call(TIMEOUT, quietWorld)).toThrow('n1 is down');
  });
});
