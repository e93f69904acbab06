/** The log: indexes, configurations, applied entries and snapshots. */
import type {
  Effect,
  Environment,
  Json,
  PersistentState,
  ServerId,
  ServerState,
  Step,
} from '../../../skeleton/contract/index.ts';

/** Writes the persistent state to disk. */
export function persist(s: PersistentState): Effect {
  const { currentTerm, votedFor, log, snapshot } = s;
  return { type: 'persist', state: { currentTerm, votedFor, log, snapshot } };
}

/** The index of `log[0]`, even if the log is empty. */
export function firstIndex(s: PersistentState): number {
  return (s.snapshot?.lastIncludedIndex ?? 0) + 1;
}

export function lastIndex(s: PersistentState): number {
  return firstIndex(s) + s.log.length - 1;
}

/** The term at an index, or 0 if there is no entry. No entry has term 0. */
export function termAt(s: PersistentState, index: number): number {
  if (index === s.snapshot?.lastIncludedIndex) return s.snapshot.lastIncludedTerm;
  return s.log[index - firstIndex(s)]?.term ?? 0;
}

/** A configuration, and the index of its entry. */
export interface PlacedServers {
  readonly index: number;
  readonly servers: readonly ServerId[];
}

/** The newest configuration up to an index. A configuration counts as soon as it is in the log (dissertation §4.1). */
export function configuration(
  s: PersistentState,
  env: Environment,
  upTo = lastIndex(s),
): PlacedServers {
  const first = firstIndex(s);
  for (let index = upTo; index >= first; index -= 1) {
    const payload = s.log[index - first]?.payload;
    if (payload?.kind === 'config') return { index, servers: payload.servers };
  }
  return { index: first - 1, servers: s.snapshot?.servers ?? env.servers };
}

/** True if a condition is true for a majority of servers. */
export function isMajority(
  servers: readonly ServerId[],
  isTrueOf: (server: ServerId) => boolean,
): boolean {
  return 2 * servers.filter(isTrueOf).length > servers.length;
}

/** Applies new committed entries. */
export function applyCommitted<S extends ServerState>(s: S): Step<S> {
  const first = firstIndex(s);
  const entries = s.log.slice(s.lastApplied + 1 - first, s.commitIndex + 1 - first);
  const effects = entries.map((entry, place): Effect => {
    return { type: 'apply', index: s.lastApplied + 1 + place, entry };
  });
  return { state: { ...s, lastApplied: s.commitIndex }, effects };
}

/** §7: a snapshot replaces all entries up to an applied index. */
export function takeSnapshot<S extends ServerState>(
  s: S,
  index: number,
  data: Json,
  env: Environment,
): Step<S> {
  if (index > s.lastApplied || index < firstIndex(s)) return { state: s, effects: [] };
  const { servers } = configuration(s, env, index);
  if (servers.length === 0) return { state: s, effects: [] };
  const lastIncludedTerm = termAt(s, index);
  const snapshot = { lastIncludedIndex: index, lastIncludedTerm, servers, data };
  const state = { ...s, snapshot, log: s.log.slice(index + 1 - firstIndex(s)) };
  return { state, effects: [persist(state)] };
}
