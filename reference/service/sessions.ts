/**
 * Chapter 4: sessions, which execute each write at most once (§8; dissertation §6.3).
 *
 * A retry can put a request into the log twice, and Raft cannot prevent that: it never looks inside a command. So the
 * state machine keeps a session for each client, with the number and the output of its last write. One write is enough,
 * because a client has only one open operation.
 *
 * Everything here runs in `apply`, on every server. So a new leader has the same sessions as the old one.
 *
 * @module
 */
import type { Json } from '../../skeleton/contract/index.ts';
import { emptyMap, type JsonMap, lookup, pairsOf, sizeOf, withKey, withoutKey } from './map.ts';
import type { Register, Reply, Request, Write } from './packets.ts';
import { perform, type Store, valueAt } from './store.ts';

type Session = {
  /** The `clock` at its registration. No other session ever has this id. */
  readonly id: number;
  /** The `clock` at its last write, or at its registration. */
  readonly usedAt: number;
  /** The number of the last write; 0 before the first one. */
  readonly number: number;
  /** The output of that write. */
  readonly output: Json;
};

/** The state that depends only on the log. A snapshot has all of it. */
export type Replicated = {
  readonly store: Store;
  /** By the name of the client. */
  readonly sessions: JsonMap<Session>;
  /** The number of registrations and writes so far. Unlike a real clock, it is the same on all servers. */
  readonly clock: number;
};

/** The new state, and the reply if the client may still wait for one. */
type Outcome = { readonly replicated: Replicated; readonly reply: Reply | null };

/** The state before the first entry. */
export const nothingApplied: Replicated = { store: emptyMap, sessions: emptyMap, clock: 0 };

/** Executes a request from a committed entry. */
export function execute(r: Replicated, request: Request, sessionsMax: number): Outcome {
  switch (request.type) {
    case 'register':
      return register(r, request, sessionsMax);
    case 'write':
      return write(r, request);
    case 'read': {
      const output = valueAt(r.store, request.key);
      return { replicated: r, reply: { type: 'done', number: request.number, output } };
    }
  }
}

/**
 * Executes a write, unless its session has executed it before.
 *
 * Paper   §8 "If it receives a command whose serial number has already been executed, it responds immediately without
 *         re-executing the request"
 * Spec    Write(s, r, index)
 *
 * Why the check is here, and not where the request arrives: a retry can arrive while the first copy is in the log but
 * not applied. Both would pass a check on arrival.
 *
 * Why an older number is dropped too: a copy of `put x 1` is delayed until after the same client's `put x 2`. It would
 * set `x` back to 1. It needs no reply, because the client has moved on.
 *
 * Why the output is saved, even if nothing changed: `cas x 1 2` fails, and its reply is lost. Another client sets `x`
 * to 1. Now the retry would succeed, although a delayed first reply can still tell the client that it failed.
 *
 * Why an unknown session is an error, and not a new client: a write is executed, its reply is lost, and its session is
 * evicted. A new session would execute the retry. The ids must match for the same reason: a late copy of `register` may
 * have opened a new session under the client's name.
 */
function write(r: Replicated, { client, number, sessionId, operation }: Write): Outcome {
  const session = lookup(r.sessions, client);
  if (session?.id !== sessionId) return { replicated: r, reply: { type: 'expired', number } };
  if (number < session.number) return { replicated: r, reply: null };
  if (number === session.number) {
    return { replicated: r, reply: { type: 'done', number, output: session.output } };
  }

  const { store, output } = perform(r.store, operation);
  const clock = r.clock + 1;
  const sessions = withKey(r.sessions, client, { id: sessionId, usedAt: clock, number, output });
  return { replicated: { store, sessions, clock }, reply: { type: 'done', number, output } };
}

/**
 * Opens a session, and evicts another one if there is no room.
 *
 * Paper   dissertation §6.3; Figure 6.1 "RegisterClient RPC"
 * Spec    Register(s, c, index)
 *
 * Why a client keeps the session that it has: `register` is retried and duplicated like any request. A new session for
 * each copy would end the one that the client already uses.
 */
function register(r: Replicated, { client, number }: Register, sessionsMax: number): Outcome {
  const known = lookup(r.sessions, client);
  if (known !== undefined) {
    return { replicated: r, reply: { type: 'registered', number, sessionId: known.id } };
  }

  const clock = r.clock + 1;
  const others = sizeOf(r.sessions) < sessionsMax ? r.sessions : evictOldest(r.sessions);
  const sessions = withKey(others, client, { id: clock, usedAt: clock, number: 0, output: null });
  const reply: Reply = { type: 'registered', number, sessionId: clock };
  return { replicated: { ...r, sessions, clock }, reply };
}

/**
 * Removes the least recently used session. Clients crash without a goodbye, so their sessions would pile up.
 *
 * Why the log decides, and not a timer: `s1` has evicted a session, and `s2` has not yet. The client's next write is
 * refused on `s1` and executed on `s2`, and their stores differ from then on.
 */
function evictOldest(sessions: JsonMap<Session>): JsonMap<Session> {
  const [client] = pairsOf(sessions).reduce((oldest, pair) =>
    pair[1].usedAt < oldest[1].usedAt ? pair : oldest,
  );
  return withoutKey(sessions, client);
}
