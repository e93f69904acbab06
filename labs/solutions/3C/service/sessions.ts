type Session = {
  /** The `clock` at its registration. No other session ever has this id. */
  readonly id: number;
  /** The `clock` at its last use. */
  readonly usedAt: number;
  readonly number: number;
  readonly output: Json;
};

export type Replicated = {
  readonly store: Store;
  readonly sessions: JsonMap<Session>;
  /** The number of registrations and operations so far. Unlike a real clock, it is the same on all servers. */
  readonly clock: number;
};

export const nothingApplied: Replicated = { store: emptyMap, sessions: emptyMap, clock: 0 };

/**
 * An unknown session is an error, and not a new client: it may have executed this request before its eviction. The ids
 * must match too, because a late copy of `register` can open a new session under the same name.
 */
export function execute(r: Replicated, request: Request, sessionsMax: number): Outcome {
  if (request.type === 'register') return register(r, request, sessionsMax);

  const { client, number, sessionId, operation } = request;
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

/** Opens a session, and evicts another one if there is no room. A repeated registration gets the same session. */
function register(r: Replicated, { client, number }: Request, sessionsMax: number): Outcome {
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

/** Removes the least recently used session. The log decides which one that is, so all servers remove the same one. */
function evictOldest(sessions: JsonMap<Session>): JsonMap<Session> {
  const [client] = pairsOf(sessions).reduce((oldest, pair) =>
    pair[1].usedAt < oldest[1].usedAt ? pair : oldest,
  );
  return withoutKey(sessions, client);
}
