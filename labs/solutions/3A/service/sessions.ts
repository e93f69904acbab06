/** The last request of a client. One is enough, because a client has only one open operation. */
type Session = { readonly number: number; readonly output: Json };

/** The sessions are stored by the name of the client. */
export type Replicated = { readonly store: Store; readonly sessions: JsonMap<Session> };

export const nothingApplied: Replicated = { store: emptyMap, sessions: emptyMap };

/**
 * A retry gets the saved output, because the store may have changed since the first copy. An older request needs no
 * reply: its client has moved on.
 *
 * Lab 3C: keep at most `env.limits.sessions` sessions. A request of an evicted session is never executed.
 */
export function execute(r: Replicated, { client, number, operation }: Request): Outcome {
  const session = lookup(r.sessions, client) ?? { number: 0, output: null };
  if (number < session.number) return { replicated: r, reply: null };
  if (number === session.number) {
    return { replicated: r, reply: { type: 'done', number, output: session.output } };
  }

  const { store, output } = perform(r.store, operation);
  const sessions = withKey(r.sessions, client, { number, output });
  return { replicated: { store, sessions }, reply: { type: 'done', number, output } };
}
