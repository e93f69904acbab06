const noWork = { waiting: emptyMap, proposedTerm: 0, round: null, nextReads: [] } as const;

export function start(): ServerStep {
  const counters = { lastApplied: 0, appliedTerm: 0, rounds: 0 };
  return { state: { replicated: nothingApplied, ...counters, ...noWork }, effects: [] };
}

export function receive(s: State, packet: Packet, env: ServiceEnvironment): ServerStep {
  const body = packet.body as ToServer;
  if (body.type === 'probe') {
    const confirm = confirmation(body, env);
    return { state: s, effects: confirm === null ? [] : [sendPacket(packet.from, confirm, env)] };
  }
  if (body.type === 'confirm') {
    return advanceReads({ state: receiveConfirm(s, packet.from, body), effects: [] }, env);
  }
  if (env.raft.role !== 'leader') return { state: s, effects: [redirect(body, env)] };
  if (body.type === 'read') return advanceReads(receiveRead(s, body, env), env);
  return proposeRequest(s, body);
}

function redirect({ client, number }: Request | Read, env: ServiceEnvironment): ServiceEffect {
  return sendPacket(client, { type: 'notLeader', number, leaderId: env.raft.leaderId }, env);
}

/** The empty command has no client. If it is rejected, the next read proposes it again. */
export function proposed(
  s: State,
  command: Json,
  result: ProposalResult,
  env: ServiceEnvironment,
): ServerStep {
  if (result.accepted) return { state: s, effects: [] };
  if (command === null) return { state: { ...s, proposedTerm: 0 }, effects: [] };
  return { state: s, effects: [redirect(command as Request, env)] };
}

/** Reads may wait for this entry. */
export function apply(
  s: State,
  index: number,
  entry: LogEntry,
  env: ServiceEnvironment,
): ServerStep {
  const applied = { ...s, lastApplied: index, appliedTerm: entry.term };
  const { state, effects } = applyPayload(applied, entry.payload, env);
  const isDue = index % env.limits.logEntries === 0;
  const snapshots = isDue ? [saveSnapshot(index, state.replicated)] : [];
  return advanceReads({ state, effects: [...effects, ...snapshots] }, env);
}

function applyPayload(s: State, payload: Payload, env: ServiceEnvironment): ServerStep {
  if (payload.kind !== 'command' || payload.command === null) return { state: s, effects: [] };

  const request = payload.command as Request;
  const { replicated, reply } = execute(s.replicated, request, env.limits.sessions);
  const isAwaited = lookup(s.waiting, request.client) === request.number;
  if (!isAwaited) return { state: { ...s, replicated }, effects: [] };

  const waiting = withoutKey(s.waiting, request.client);
  const effects = reply === null ? [] : [sendPacket(request.client, reply, env)];
  return { state: { ...s, replicated, waiting }, effects };
}

export function restore(s: State, index: number, data: Json, _env: ServiceEnvironment): ServerStep {
  const replicated = data as Replicated;
  return { state: { ...s, ...noWork, replicated, lastApplied: index }, effects: [] };
}

/** The reads go too. Their round could never end, and would block the rounds of a later term. */
export function statusChanged(s: State, _env: ServiceEnvironment): ServerStep {
  return { state: { ...s, ...noWork }, effects: [] };
}
