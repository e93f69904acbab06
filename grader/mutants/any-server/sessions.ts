/**
 * The replicated state: the store, and the sessions as a list in the order of their last use.
 *
 * @module
 */
import type { Json } from '../../../skeleton/contract/index.ts';
import type { Order, Resolution, Ticket } from './packets.ts';
import { perform, type Shelf } from './store.ts';

/** A client's last write, and its output. */
type Account = Ticket & { readonly id: number; readonly output: Json };

export type Books = {
  readonly store: Shelf;
  /** The least recently used session comes first. */
  readonly sessions: readonly Account[];
  /** The number of sessions ever opened, which is the id of the newest. */
  readonly opened: number;
};

export const emptyBooks: Books = { store: {}, sessions: [], opened: 0 };

/** Returns the resolution of an order that needs no execution, or `null`. */
export function recall(books: Books, order: Order): Resolution | null {
  const session = books.sessions.find(({ client }) => client === order.client);
  if (order.type === 'register')
    return session ? { type: 'registered', session: session.id } : null;
  if (session?.id === order.session) {
    return session.number === order.number ? { type: 'done', output: session.output } : null;
  }
  // A server that is behind may not have opened the session yet.
  return order.session <= books.opened ? { type: 'expired' } : null;
}

/** Executes a committed order, unless it is a copy or its session is gone. */
export function execute(books: Books, order: Order, limit: number): Books {
  const session = books.sessions.find(({ client }) => client === order.client);
  if (order.type === 'register') {
    if (session) return books;
    const id = books.opened + 1;
    const fresh = { client: order.client, id, number: 0, output: null };
    return { ...books, opened: id, sessions: [...books.sessions, fresh].slice(-limit) };
  }
  if (session?.id !== order.session || order.number <= session.number) return books;
  const { store, output } = perform(books.store, order.operation);
  const others = books.sessions.filter((other) => other !== session);
  return { ...books, store, sessions: [...others, { ...session, number: order.number, output }] };
}
