/** A leader's exchange of messages with one server: the next request, and the meaning of a response. */
import type {
  AppendEntriesResponse,
  Effect,
  Environment,
  InstallSnapshotResponse,
  Message,
  ServerId,
} from '../../../skeleton/contract/index.ts';
import { firstIndex, lastIndex, termAt } from './log.ts';
import type { Peer, Request, Server } from './server.ts';

/** The number of heartbeats after which a request counts as lost. */
const REQUEST_BEATS = 3;
/** The maximum number of entries in a request. */
const ENTRIES_MAX = 64;

/** The leader's knowledge of another server. The first request to a new server finds the end of its log. */
export function peerOf(s: Server, id: ServerId): Peer {
  const next = lastIndex(s) + 1;
  return s.peers[id] ?? { next, match: 0, commit: -1, contact: s.beats, request: null };
}

/** The leader's knowledge of a server after its turn, and the messages that it sent. */
export interface Turn {
  readonly to: ServerId;
  readonly peer: Peer;
  readonly effects: readonly Effect[];
}

/** Sends the next request, unless one is outstanding or the server has everything. */
export function takeTurn(s: Server, to: ServerId, env: Environment): Turn {
  const peer = peerOf(s, to);
  const isWaiting = peer.request !== null && s.beats < peer.request.until;
  if (isWaiting) return { to, peer, effects: [] };
  const knowsAll = peer.match === lastIndex(s) && peer.commit >= s.commitIndex;
  if (knowsAll) return { to, peer: { ...peer, request: null }, effects: [] };
  const { request, message } = nextRequest(s, to, env);
  return { to, peer: { ...peer, request }, effects: [{ type: 'send', message }] };
}

/** Entries from `nextIndex` on, or the snapshot if they are no longer in the log (§7). */
function nextRequest(
  s: Server,
  to: ServerId,
  env: Environment,
): { readonly request: Request; readonly message: Message } {
  const head = { from: env.id, to, term: s.currentTerm };
  const { next, commit } = peerOf(s, to);
  const { snapshot, commitIndex } = s;
  const until = s.beats + REQUEST_BEATS;
  if (snapshot !== null && next < firstIndex(s)) {
    return {
      request: { kind: 'snapshot', end: snapshot.lastIncludedIndex, commit, until },
      message: { type: 'InstallSnapshotRequest', ...head, snapshot },
    };
  }
  const prevLogIndex = next - 1;
  const place = next - firstIndex(s);
  const entries = s.log.slice(place, place + ENTRIES_MAX);
  const end = prevLogIndex + entries.length;
  return {
    request: { kind: 'entries', end, commit: Math.min(commitIndex, end), until },
    message: {
      type: 'AppendEntriesRequest',
      ...head,
      prevLogIndex,
      prevLogTerm: termAt(s, prevLogIndex),
      entries,
      leaderCommit: commitIndex,
    },
  };
}

/** Updates a peer after its response to entries; `null` if the response is not for the outstanding request. */
export function answered(peer: Peer, m: AppendEntriesResponse): Peer | null {
  const { request, match, next } = peer;
  if (request?.kind !== 'entries') return null;
  if (!m.success) {
    const earlier = Math.min(next - 1, m.conflictIndex ?? next - 1);
    return { ...peer, request: null, next: Math.max(match + 1, earlier) };
  }
  return m.matchIndex === request.end ? agreed(peer, request, m.matchIndex) : null;
}

/** Updates a peer after its response to a snapshot; `null` if the response is not for the outstanding request. */
export function installed(peer: Peer, m: InstallSnapshotResponse): Peer | null {
  const { request } = peer;
  if (request?.kind !== 'snapshot' || m.matchIndex < request.end) return null;
  return agreed(peer, request, m.matchIndex);
}

function agreed(peer: Peer, { commit }: Request, matchIndex: number): Peer {
  const match = Math.max(peer.match, matchIndex);
  return { ...peer, request: null, match, next: match + 1, commit };
}
