/** The pause after "not the leader". During an election, every server says so. */
const PAUSE_MS = 25;

export type ClientState = {
  /** The open operation, or `null`. */
  readonly operation: Operation | null;
  /** The number of the newest operation. */
  readonly number: number;
  /** The server that gets the next request: the last one that answered, or a hint. */
  readonly leaderId: ServerId | null;
  /** The number of attempts without a `leaderId`. They go to all servers in turn. */
  readonly guesses: number;
};

export function startClient(): ClientStep<ClientState> {
  return { state: { operation: null, number: 0, leaderId: null, guesses: 0 }, effects: [] };
}

/**
 * `leaderId` is good for one attempt, because a partitioned leader never answers. The guesses have a counter of their
 * own, so that a follower of that leader cannot send the client in a circle.
 */
function attempt(s: ClientState, env: Environment): ClientStep<ClientState> {
  if (s.operation === null) return { state: s, effects: [] };

  const server = s.leaderId ?? env.servers[s.guesses % env.servers.length];
  assert(server !== undefined, 'a cluster has a server');
  const guesses = s.leaderId === null ? s.guesses + 1 : s.guesses;
  return {
    state: { ...s, leaderId: null, guesses },
    effects: [sendPacket(server, requestFor(s, s.operation, env), env), armTimer(RETRY_MS)],
  };
}

export function receiveReply(
  s: ClientState,
  packet: Packet,
  _env: Environment,
): ClientStep<ClientState> {
  const reply = packet.body as Reply;
  if (s.operation === null || reply.number !== s.number) return { state: s, effects: [] };

  if (reply.type === 'notLeader') {
    return { state: { ...s, leaderId: reply.leaderId }, effects: [armTimer(PAUSE_MS)] };
  }
  const state = { ...s, operation: null, leaderId: packet.from };
  return { state, effects: [returnOutput(reply.output)] };
}
