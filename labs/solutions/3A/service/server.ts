/**
 * Every copy of a request goes into the log. Only `apply` can tell a duplicate: the first copy may be on its way.
 *
 * Lab 3B: only a leader can append to the log.
 * Lab 3D: a `get` takes another way, see `reads.ts`.
 */
export function receive(s: State, packet: Packet, _env: ServiceEnvironment): ServerStep {
  return { state: s, effects: [propose(packet.body)] };
}

/**
 * An entry without a command has an index too, so it counts for `lastApplied`.
 *
 * Lab 3B: every server applies every entry, whichever server proposed it.
 * Lab 3C: `saveSnapshot` after `env.limits.logEntries` entries, so that Raft can discard them.
 */
export function apply(
  s: State,
  index: number,
  entry: LogEntry,
  env: ServiceEnvironment,
): ServerStep {
  return applyPayload({ ...s, lastApplied: index }, entry.payload, env);
}

/** Executes the request in an entry, and replies. */
function applyPayload(s: State, payload: Payload, env: ServiceEnvironment): ServerStep {
  if (payload.kind !== 'command') return { state: s, effects: [] };

  const request = payload.command as Request;
  const { replicated, reply } = execute(s.replicated, request);
  const effects = reply === null ? [] : [sendPacket(request.client, reply, env)];
  return { state: { ...s, replicated }, effects };
}
