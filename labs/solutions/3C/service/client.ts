export type ClientState = {
  /** The open operation, or `null`. */
  readonly operation: Operation | null;
  /** The number of the newest operation. */
  readonly number: number;
  /** `null` until the client has registered, and again after an eviction. */
  readonly sessionId: number | null;
  /** The server that gets the next request: the last one that answered, or a hint. */
  readonly leaderId: ServerId | null;
  /** The number of attempts without a `leaderId`. They go to all servers in turn. */
  readonly guesses: number;
};

export function startClient(): ClientStep<ClientState> {
  const state = { operation: null, number: 0, sessionId: null, leaderId: null, guesses: 0 };
  return { state, effects: [] };
}

/** A client without a session registers first. */
function requestFor(s: ClientState, operation: Operation, env: Environment): Request {
  const { number, sessionId } = s;
  if (sessionId === null) return { type: 'register', client: env.id, number };
  return { type: 'request', client: env.id, number, sessionId, operation };
}

/**
 * An operation stays in the session in which it was first sent. In a second session, its retry would be executed again.
 * So the client ignores a further `registered`, and gives up after `expired`.
 */
export function receiveReply(
  s: ClientState,
  packet: Packet,
  env: Environment,
): ClientStep<ClientState> {
  const reply = packet.body as Reply;
  if (s.operation === null || reply.number !== s.number) return { state: s, effects: [] };

  const answered = { ...s, leaderId: packet.from };
  switch (reply.type) {
    case 'done':
      return { state: { ...answered, operation: null }, effects: [returnOutput(reply.output)] };
    case 'notLeader':
      return { state: { ...s, leaderId: reply.leaderId }, effects: [armTimer(PAUSE_MS)] };
    case 'registered':
      if (s.sessionId !== null) return { state: s, effects: [] };
      return attempt({ ...answered, sessionId: reply.sessionId }, env);
    case 'expired':
      return { state: { ...answered, operation: null, sessionId: null }, effects: [giveUp()] };
  }
}
