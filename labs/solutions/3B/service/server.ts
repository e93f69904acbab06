export function start(): ServerStep {
  return { state: { replicated: nothingApplied, lastApplied: 0, waiting: emptyMap }, effects: [] };
}

export function receive(s: State, packet: Packet, env: ServiceEnvironment): ServerStep {
  const request = packet.body as Request;
  if (env.raft.role !== 'leader') return { state: s, effects: [redirect(request, env)] };
  return proposeRequest(s, request);
}

/** Proposes a request, and notes that its client waits. A late copy of an older request does not replace the note. */
function proposeRequest(s: State, request: Request): ServerStep {
  const newest = Math.max(request.number, lookup(s.waiting, request.client) ?? 0);
  const waiting = withKey(s.waiting, request.client, newest);
  return { state: { ...s, waiting }, effects: [propose(request)] };
}

/** Tells a client to ask another server. */
function redirect({ client, number }: Request, env: ServiceEnvironment): ServiceEffect {
  return sendPacket(client, { type: 'notLeader', number, leaderId: env.raft.leaderId }, env);
}

/** The client of an accepted entry gets no reply yet, because a partitioned leader accepts entries too. */
export function proposed(
  s: State,
  command: Json,
  result: ProposalResult,
  env: ServiceEnvironment,
): ServerStep {
  return { state: s, effects: result.accepted ? [] : [redirect(command as Request, env)] };
}

/**
 * Every server executes it, but only one at which the client waits replies. The entry says who that is, and not its
 * index: after a change of leader, the index may hold another client's request.
 */
function applyPayload(s: State, payload: Payload, env: ServiceEnvironment): ServerStep {
  if (payload.kind !== 'command') return { state: s, effects: [] };

  const request = payload.command as Request;
  const { replicated, reply } = execute(s.replicated, request);
  const isAwaited = lookup(s.waiting, request.client) === request.number;
  if (!isAwaited) return { state: { ...s, replicated }, effects: [] };

  const waiting = withoutKey(s.waiting, request.client);
  const effects = reply === null ? [] : [sendPacket(request.client, reply, env)];
  return { state: { ...s, replicated, waiting }, effects };
}

/** The server forgets who waits, because their entries may be lost. The clients retry. The sessions stay. */
export function statusChanged(s: State, _env: ServiceEnvironment): ServerStep {
  return { state: { ...s, waiting: emptyMap }, effects: [] };
}
