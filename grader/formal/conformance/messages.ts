/**
 * Converts entries, snapshots and messages between the specification and the contract.
 *
 * Servers and commands are model values in the specification and strings in the contract. The data of a snapshot is
 * the list of its entries. The specification does not have the hints `conflictIndex` and `conflictTerm`, so they are
 * left out.
 */
import type {
  Json,
  LogEntry,
  Message,
  Payload,
  ServerId,
  Snapshot,
} from '../../../skeleton/contract/index.ts';
import { modelValueOf, textOf } from '../tla/values/table.ts';
import type { Func, Value } from '../tla/values/value.ts';
import { field, items, nameOf, numberOf, record, sequence, set } from './values.ts';

export const NIL = modelValueOf('Nil');

/** A set of servers as a list. */
export function serversOf(value: Value): readonly ServerId[] {
  return items(value).map(nameOf).sort();
}

/** Caches the conversion of frozen data, because many states in a run share the same log. */
function remembered<Data extends object, Read extends Value>(
  read: (data: Data) => Read,
): (data: Data) => Read {
  const known = new WeakMap<Data, Read>();
  return (data) => {
    const value = known.get(data) ?? read(data);
    if (Object.isFrozen(data)) known.set(data, value);
    return value;
  };
}

/** A list of servers as a set. */
export function serversValue(servers: readonly ServerId[]): Value {
  return set(servers.map(modelValueOf));
}

/**
 * The configuration of a log or a snapshot. If a list names a server twice, the set has an extra name for it, because
 * code that counts the list counts the server twice.
 */
function configurationValue(servers: readonly ServerId[]): Value {
  const names = servers.map((server, place) => {
    return servers.indexOf(server) < place ? `${server} again ${place}` : server;
  });
  return set(names.map(modelValueOf));
}

/** An entry of a log. */
function entryOf(value: Value): LogEntry {
  return { term: numberOf(field(value, 'term')), payload: payloadOf(field(value, 'payload')) };
}

function payloadOf(value: Value): Payload {
  const kind = nameOf(field(value, 'kind'));
  if (kind === 'command') return { kind, command: nameOf(field(value, 'command')) };
  if (kind === 'config') return { kind, servers: serversOf(field(value, 'servers')) };
  return { kind: 'noop' };
}

/** An entry in the form of the specification. */
const entryValue = remembered(({ term, payload }: LogEntry): Value => {
  return record({ term, payload: payloadValue(payload) });
});

function payloadValue(payload: Payload): Value {
  const kind = textOf(payload.kind);
  if (payload.kind === 'command') {
    return record({ kind, command: commandValue(payload.command) });
  }
  if (payload.kind === 'config') {
    return record({ kind, servers: configurationValue(payload.servers) });
  }
  return record({ kind });
}

/** A command. The specification only needs a name for it: the string itself, or the data as JSON. */
export function commandValue(command: Json): Value {
  const isName =
    typeof command === 'string' && /^[a-z]/i.test(command) && !/^(true|false|null)$/.test(command);
  return modelValueOf(isName ? command : JSON.stringify(command));
}

/** The entries of a log or of a state machine. */
export function entriesOf(value: Value): readonly LogEntry[] {
  return items(value).map(entryOf);
}

/** Entries as a sequence. A log may have holes. */
export const entriesValue = remembered((entries: readonly (LogEntry | undefined)[]): Func => {
  return sequence(entries.map((entry) => (entry === undefined ? NIL : entryValue(entry))));
});

/** The entries of a snapshot, as its data. */
export function dataOf(value: Value): Json {
  return JSON.parse(JSON.stringify(entriesOf(value)));
}

/** The data of a snapshot, as entries. */
export function dataValue(data: Json): Value {
  return entriesValue(data as unknown as readonly LogEntry[]);
}

/** A snapshot, or `null` if its index is 0. */
export function snapshotOf(value: Value): Snapshot | null {
  const lastIncludedIndex = numberOf(field(value, 'lastIncludedIndex'));
  if (lastIncludedIndex === 0) return null;
  return {
    lastIncludedIndex,
    lastIncludedTerm: numberOf(field(value, 'lastIncludedTerm')),
    servers: serversOf(field(value, 'servers')),
    data: dataOf(field(value, 'data')),
  };
}

/** A snapshot in the form of the specification. `null` becomes an empty snapshot with `firstServers`. */
export function snapshotValue(snapshot: Snapshot | null, firstServers: readonly ServerId[]): Value {
  return record({
    lastIncludedIndex: snapshot?.lastIncludedIndex ?? 0,
    lastIncludedTerm: snapshot?.lastIncludedTerm ?? 0,
    servers: configurationValue(snapshot?.servers ?? firstServers),
    data: dataValue(snapshot?.data ?? []),
  });
}

/** A message in the form of the contract. */
export function messageOf(value: Value): Message {
  const name = (key: string): string => nameOf(field(value, key));
  const number = (key: string): number => numberOf(field(value, key));
  const head = { from: name('from'), to: name('to'), term: number('term') };
  const type = name('type');
  switch (type) {
    case 'RequestVoteRequest': {
      const lastLogIndex = number('lastLogIndex');
      return { type, ...head, lastLogIndex, lastLogTerm: number('lastLogTerm') };
    }
    case 'RequestVoteResponse':
      return { type, ...head, voteGranted: field(value, 'voteGranted') === true };
    case 'AppendEntriesRequest':
      return {
        type,
        ...head,
        prevLogIndex: number('prevLogIndex'),
        prevLogTerm: number('prevLogTerm'),
        entries: entriesOf(field(value, 'entries')),
        leaderCommit: number('leaderCommit'),
      };
    case 'AppendEntriesResponse': {
      const success = field(value, 'success') === true;
      return { type, ...head, success, matchIndex: number('matchIndex') };
    }
    case 'InstallSnapshotRequest': {
      const snapshot = snapshotOf(field(value, 'snapshot'));
      if (snapshot === null) throw new Error('the message has no snapshot');
      return { type, ...head, snapshot };
    }
    case 'InstallSnapshotResponse':
      return { type, ...head, matchIndex: number('matchIndex') };
    default:
      throw new Error(`there is no message ${type}`);
  }
}

/** A message in the form of the specification. */
export function messageValue(message: Message): Value {
  const type = textOf(message.type);
  const from = modelValueOf(message.from);
  const head = { from, to: modelValueOf(message.to), term: message.term };
  switch (message.type) {
    case 'RequestVoteRequest': {
      const { lastLogIndex, lastLogTerm } = message;
      return record({ type, ...head, lastLogIndex, lastLogTerm });
    }
    case 'RequestVoteResponse':
      return record({ type, ...head, voteGranted: message.voteGranted });
    case 'AppendEntriesRequest': {
      const { prevLogIndex, prevLogTerm, leaderCommit } = message;
      const entries = entriesValue(message.entries);
      return record({ type, ...head, prevLogIndex, prevLogTerm, entries, leaderCommit });
    }
    case 'AppendEntriesResponse': {
      const { success, matchIndex } = message;
      return record({ type, ...head, success, matchIndex });
    }
    case 'InstallSnapshotRequest':
      return record({ type, ...head, snapshot: snapshotValue(message.snapshot, []) });
    case 'InstallSnapshotResponse':
      return record({ type, ...head, matchIndex: message.matchIndex });
    default:
      throw new Error(`the specification has no message ${message.type}`);
  }
}
