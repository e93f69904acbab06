/**
 * Converts one server between the specification and the contract.
 *
 * Some differences are only a matter of representation, so both sides are normalized to a common form:
 *
 * - Only candidates read `votesGranted`. The specification clears it for the other roles, and the code may keep it.
 * - Only leaders read `nextIndex` and `matchIndex`, and only for the other servers of their configuration. All other
 *   indexes count as 0. A missing index defaults to the contract's value for a new server.
 * - `leaderId` is a hint. A follower is tried with and without it, and the resulting `leaderId` is not compared.
 * - The specification has no timers. `setTimer` and `cancelTimer` are not compared.
 * - The code may keep old values, so a follower or candidate is tried a second time with votes and indexes left over
 *   from an earlier term as leader.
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

/** The variables of `State(i)`, which the code has, too. */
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

/** A server as a record of its variables, in the common form. */
export function normalized(
  fields: Readonly<Record<string, Value>>,
  { id, all }: ServerIdentity,
): Func {
  const { role = '', log = NIL, snapshot = NIL, nextIndex = NIL, matchIndex = NIL } = fields;
  const roleName = nameOf(role as Value);
  const members = roleName === 'leader' ? configurationOf(log, snapshot) : [];
  const others = members.filter((member) => member !== id);
  const only = (indexes: Value): Value =>
    indexesValue(all, (server) => {
      return others.includes(server) ? numberOf(at(indexes, modelValueOf(server))) : 0;
    });
  return record({
    ...fields,
    votesGranted: roleName === 'candidate' ? (fields['votesGranted'] ?? NIL) : serversValue([]),
    nextIndex: only(nextIndex),
    matchIndex: only(matchIndex),
  });
}

/** A server of the specification, in the common form. */
export function inCommonForm(server: Func, identity: ServerIdentity): Func {
  const fields = FIELDS.map((name) => [name, field(server, name)] as const);
  return normalized(Object.fromEntries(fields), identity);
}

/** The last configuration in the log, or else the one in the snapshot. */
function configurationOf(log: Value, snapshot: Value): readonly ServerId[] {
  const last = entriesOf(log).findLast(({ payload }) => payload.kind === 'config');
  return last?.payload.kind === 'config'
    ? last.payload.servers
    : serversOf(field(snapshot, 'servers'));
}

/** A number for each server. */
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
  const old = {
    votesGranted: role === 'follower' ? all : state.votesGranted,
    nextIndex: Object.fromEntries(others.map((other) => [other, last + 1])),
    matchIndex: Object.fromEntries(others.map((other) => [other, last])),
  };
  const leaderId = role === 'follower' ? (others[0] ?? null) : null;
  return [state, { ...state, ...old, leaderId }];
}

/** A state of the code and the entries of its state machine, in the common form. */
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
