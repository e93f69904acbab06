/**
 * Converts the state of one server between the specification and the contract.
 *
 * Two states can differ in fields that no handler should read. So before they are compared, both are brought into a
 * common form, a TLA+ record in which such fields have fixed values:
 *
 * - Only candidates read `votesGranted`. It is empty in the other roles.
 * - Only leaders read `nextIndex` and `matchIndex`, and only for the other servers of their configuration. All other
 *   indexes are 0. A missing index defaults to the contract's value for a new server.
 * - `leaderId` is only a hint, and is left out.
 *
 * In the other direction, `statesOf` fills these fields both with empty and with stale values. A handler that wrongly
 * relies on them then shows a difference.
 */
import type { ServerId, ServerState } from '../../../skeleton/contract/index.ts';
import { lastIndex } from '../../trace/log.ts';
import { functionOf } from '../tla/values/functions.ts';
import { NOWHERE } from '../tla/values/sets.ts';
import { internText, modelValueOf } from '../tla/values/table.ts';
import type { Func, Value } from '../tla/values/value.ts';
import {
  entriesOf,
  entriesValue,
  NIL,
  type Origin,
  serversOf,
  serversValue,
  snapshotOf,
  snapshotValue,
} from './messages.ts';
import { at, field, items, nameOf, numberOf, record, UnexpectedValue } from './values.ts';

/** The variables that the specification has for each server: the fields of `State(i)` in `Raft.tla`. */
export const FIELDS = [
  'currentTerm',
  'votedFor',
  'log',
  'snapshot',
  'role',
  'commitIndex',
  'applied',
  'votesGranted',
  'nextIndex',
  'matchIndex',
] as const;

export interface ServerIdentity {
  readonly id: ServerId;
  /** All servers of the model. */
  readonly all: readonly ServerId[];
  /** The configuration with which this server boots for the first time. */
  readonly firstServers: readonly ServerId[];
}

/** Builds the common form from the values of a server's variables. */
export function normalized(
  fields: Readonly<Record<string, Value>>,
  { id, all }: ServerIdentity,
): Func {
  // Every caller gives all fields. The defaults only satisfy the type checker.
  const { role = '', log = NIL, snapshot = NIL, nextIndex = NIL, matchIndex = NIL } = fields;
  const roleName = nameOf(role as Value);
  const members = roleName === 'leader' ? configurationOf(log, snapshot) : [];
  const others = members.filter((member) => member !== id);
  const zeroUnused = (indexes: Value): Value =>
    indexesValue(all, (server) => {
      return others.includes(server) ? numberOf(at(indexes, modelValueOf(server))) : 0;
    });
  return record({
    ...fields,
    votesGranted: roleName === 'candidate' ? (fields['votesGranted'] ?? NIL) : serversValue([]),
    nextIndex: zeroUnused(nextIndex),
    matchIndex: zeroUnused(matchIndex),
  });
}

/** Like {@link normalized}, for a server that is already a TLA+ record. */
export function inCommonForm(server: Func, identity: ServerIdentity): Func {
  const fields = FIELDS.map((name) => [name, field(server, name)] as const);
  return normalized(Object.fromEntries(fields), identity);
}

const [PAYLOAD, KIND, CONFIG] = [internText('payload'), internText('kind'), internText('config')];

/** The last configuration entry of the log that was searched last. Most steps of a leader keep its log. */
let searched: { readonly log: Value; readonly last: Value | undefined } | null = null;

/** The last configuration in the log, or else the one in the snapshot. */
function configurationOf(log: Value, snapshot: Value): readonly ServerId[] {
  const isConfig = (entry: Value): boolean => at(at(entry, PAYLOAD), KIND) === CONFIG;
  if (searched?.log !== log) searched = { log, last: items(log).findLast(isConfig) };
  const { last } = searched;
  return serversOf(field(last === undefined ? snapshot : at(last, PAYLOAD), 'servers'));
}

/** Builds a TLA+ function from each server to an index, such as `matchIndex`. */
export function indexesValue(all: readonly ServerId[], index: (server: ServerId) => number): Func {
  return functionOf(new Map(all.map((server) => [modelValueOf(server), index(server)])), NOWHERE);
}

/**
 * Converts a server to contract states. A non-leader gets a second state with stale values from an earlier term and,
 * for a follower, a `leaderId`.
 */
export function statesOf(server: Func, { id, all }: ServerIdentity): readonly ServerState[] {
  const role = nameOf(field(server, 'role'));
  if (role !== 'leader' && role !== 'candidate' && role !== 'follower') {
    throw new UnexpectedValue(`there is no role ${role}`);
  }
  const votedFor = field(server, 'votedFor');
  const others = all.filter((other) => other !== id);
  const indexes = (name: string) =>
    Object.fromEntries(
      others.map((other) => [other, numberOf(at(field(server, name), modelValueOf(other)))]),
    );
  const state: ServerState = {
    currentTerm: numberOf(field(server, 'currentTerm')),
    votedFor: votedFor === NIL ? null : nameOf(votedFor),
    log: entriesOf(field(server, 'log')),
    snapshot: snapshotOf(field(server, 'snapshot')),
    role,
    leaderId: role === 'leader' ? id : null,
    commitIndex: numberOf(field(server, 'commitIndex')),
    lastApplied: items(field(server, 'applied')).length,
    votesGranted: role === 'candidate' ? serversOf(field(server, 'votesGranted')) : [],
    nextIndex: role === 'leader' ? indexes('nextIndex') : {},
    matchIndex: role === 'leader' ? indexes('matchIndex') : {},
  };
  if (role === 'leader') return [state];
  const last = lastIndex(state);
  const stale = {
    votesGranted: role === 'follower' ? all : state.votesGranted,
    nextIndex: Object.fromEntries(others.map((other) => [other, last + 1])),
    matchIndex: Object.fromEntries(others.map((other) => [other, last])),
  };
  const leaderId = role === 'follower' ? (others[0] ?? null) : null;
  return [state, { ...state, ...stale, leaderId }];
}

/** Converts a state of the code to the common form. `applied` has the entries of its state machine. */
export function serverValue(
  state: ServerState,
  applied: Value,
  identity: ServerIdentity,
  run?: Origin,
): Func {
  const { currentTerm, votedFor, role, commitIndex, snapshot } = state;
  const next = lastIndex(state) + 1;
  return normalized(
    {
      currentTerm,
      votedFor: votedFor === null ? NIL : modelValueOf(votedFor),
      log: entriesValue(state.log, run),
      snapshot: snapshotValue(snapshot, identity.firstServers, run),
      role: internText(role),
      commitIndex,
      applied,
      votesGranted: serversValue(state.votesGranted),
      nextIndex: indexesValue(identity.all, (server) => state.nextIndex[server] ?? next),
      matchIndex: indexesValue(identity.all, (server) => state.matchIndex[server] ?? 0),
    },
    identity,
  );
}
