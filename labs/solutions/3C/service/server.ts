/** A snapshot has the state after its entry, with the sessions. Without them, a retry would not be recognized. */
export function apply(
  s: State,
  index: number,
  entry: LogEntry,
  env: ServiceEnvironment,
): ServerStep {
  const { state, effects } = applyPayload({ ...s, lastApplied: index }, entry.payload, env);
  const isDue = index % env.limits.logEntries === 0;
  const snapshots = isDue ? [saveSnapshot(index, state.replicated)] : [];
  return { state, effects: [...effects, ...snapshots] };
}

function applyPayload(s: State, payload: Payload, env: ServiceEnvironment): ServerStep {
  if (payload.kind !== 'command') return { state: s, effects: [] };

  const request = payload.command as Request;
  const { replicated, reply } = execute(s.replicated, request, env.limits.sessions);
  const isAwaited = lookup(s.waiting, request.client) === request.number;
  if (!isAwaited) return { state: { ...s, replicated }, effects: [] };

  const waiting = withoutKey(s.waiting, request.client);
  const effects = reply === null ? [] : [sendPacket(request.client, reply, env)];
  return { state: { ...s, replicated, waiting }, effects };
}

/**
 * It replaces the state, and does not merge: a snapshot does not list deleted keys. The entries of waiting clients may
 * be in it, so the server forgets those clients.
 */
export function restore(s: State, index: number, data: Json, _env: ServiceEnvironment): ServerStep {
  const replicated = data as Replicated;
  return { state: { ...s, replicated, lastApplied: index, waiting: emptyMap }, effects: [] };
}
