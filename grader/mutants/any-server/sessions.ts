/**
 * The replicated state: the store, and the sessions as a list in the order of their last use.
 *
 * @module
 */
import type { Json } from '../../../skeleton/contract/index.ts';
import type { LoggedRequest, NumberedRequest, RequestOutcome } from './packets.ts';
import { type PrefixedStore, perform } from './store.ts';

/** A client's last write, and its output. */
type Session = NumberedRequest & { readonly id: number; readonly output: Json };

export type StoreAndSessions = {
  readonly store: PrefixedStore;
  /** The least recently used session comes first. */
  readonly sessions: readonly Session[];
  /** The number of sessions ever opened, which is the id of the newest. */
  readonly opened: number;
};

export const nothingApplied: StoreAndSessions = { store: {}, sessions: [], opened: 0 };

/** Returns the outcome of a logged request that needs no execution, or `null`. */
export function recall(
  replicated: StoreAndSessions,
  request: LoggedRequest,
): RequestOutcome | null {
  const session = replicated.sessions.find(({ client }) => client === request.client);
  if (request.type === 'register')
    return session ? { type: 'registered', session: session.id } : null;
  if (session?.id === request.session) {
    return session.number === request.number ? { type: 'done', output: session.output } : null;
  }
  // A server that is behind may not have opened the session yet.
  return request.session <= replicated.opened ? { type: 'expired' } : null;
}

/** Executes a committed request, unless it is a copy or its session is gone. */
export function execute(
  replicated: StoreAndSessions,
  request: LoggedRequest,
  limit: number,
): StoreAndSessions {
  const session = replicated.sessions.find(({ client }) => client === request.client);
  if (request.type === 'register') {
    if (session) return replicated;
    const id = replicated.opened + 1;
    const fresh = { client: request.client, id, number: 0, output: null };
    return { ...replicated, opened: id, sessions: [...replicated.sessions, fresh].slice(-limit) };
  }
  if (session?.id !== request.session || request.number <= session.number) return replicated;
  const { store, output } = perform(replicated.store, request.operation);
  const others = replicated.sessions.filter((other) => other !== session);
  return {
    ...replicated,
    store,
    sessions: [...others, { ...session, number: request.number, output }],
  };
}
