/** The time that a server gets for its reply: several round trips. */
const RETRY_MS = 200;

export type ClientState = {
  /** The open operation, or `null`. */
  readonly operation: Operation | null;
  /** The number of the newest operation. */
  readonly number: number;
};

export function startClient(): ClientStep<ClientState> {
  return { state: { operation: null, number: 0 }, effects: [] };
}

/** Only a call raises the number. With a new number, a retry would look like a new operation. */
export function call(
  s: ClientState,
  operation: Operation,
  env: Environment,
): ClientStep<ClientState> {
  return attempt({ ...s, operation, number: s.number + 1 }, env);
}

/**
 * Lab 3B: any server may be down or partitioned.
 */
export function timeout(s: ClientState, env: Environment): ClientStep<ClientState> {
  return attempt(s, env);
}

/** Sends the request for the open operation. Every attempt arms the timer, because a retry can be lost too. */
function attempt(s: ClientState, env: Environment): ClientStep<ClientState> {
  if (s.operation === null) return { state: s, effects: [] };

  const [server] = env.servers;
  assert(server !== undefined, 'a cluster has a server');
  const request = requestFor(s, s.operation, env);
  return { state: s, effects: [sendPacket(server, request, env), armTimer(RETRY_MS)] };
}

function requestFor(s: ClientState, operation: Operation, env: Environment): Request {
  return { type: 'request', client: env.id, number: s.number, operation };
}

/**
 * The number must match. Otherwise the second copy of a reply would become the output of the next operation.
 *
 * Lab 3B: follow a server's hint at the leader, after a pause.
 * Lab 3C: register before the first write, and `giveUp` if the session has expired.
 */
export function receiveReply(
  s: ClientState,
  packet: Packet,
  _env: Environment,
): ClientStep<ClientState> {
  const reply = packet.body as Reply;
  if (s.operation === null || reply.number !== s.number) return { state: s, effects: [] };
  return { state: { ...s, operation: null }, effects: [returnOutput(reply.output)] };
}
