/**
 * Chapter 16: sending less (dissertation §10.2.2, Figure 13).
 *
 * The Raft of chapters 1 to 9 repeats all that a follower has not acknowledged. So 64 commands send a silent follower
 * 2,080 entries, or 64 whole snapshots. This layer takes those requests out of each step, and sends its own: each entry
 * once, and one snapshot at a time, in chunks. The Raft under it still handles all responses.
 *
 * @module
 */
import type {
  Custom,
  Effect,
  Environment,
  Json,
  Raft,
  ServerId,
  ServerState,
  Snapshot,
  Step,
} from '../../skeleton/contract/index.ts';
import { assert } from '../assert.ts';
import { peers } from '../configuration.ts';
import { send } from '../effects.ts';
import { baseIndex, entriesFrom, lastIndex, termAt } from '../log.ts';
import { followLeader } from '../replication.ts';
import { persistIfChanged, timersAfter, updateTerm } from '../term.ts';
import { open, read, type UnreadText } from './json-text.ts';

/** The number of entries that may be in flight to one follower. */
export const windowEntries = 64;

/** The number of characters in a chunk. */
export const chunkLength = 250_000;

/** The body of the message `SnapshotChunk`. `data` is the part of the snapshot's JSON text that begins at `offset`. */
type Chunk = Readonly<{ lastIncludedIndex: number; offset: number; data: string; done: boolean }>;

/** The body of the message `SnapshotChunkResponse`. It names the chunk that it answers. */
type Receipt = Readonly<{
  lastIncludedIndex: number;
  offset: number;
  isEmpty: boolean;
  success: boolean;
}>;

/** The entries and chunks that a leader has sent to one follower. */
interface Progress {
  /** The index of the last entry that was sent. */
  readonly sentIndex: number;
  /** The index from which the leader has sent again since its last heartbeat. */
  readonly retriedFrom?: number;
  /** The chunk in flight, and the text after it. */
  readonly transfer?: { readonly chunk: Chunk; readonly rest: UnreadText };
}

/** The beginning of a snapshot, on a follower. */
interface Received {
  readonly term: number;
  readonly lastIncludedIndex: number;
  readonly length: number;
  readonly chunks: readonly string[];
}

/** The layer's fields. None is persisted. */
interface State extends ServerState {
  /** Only a leader has it. */
  readonly progress?: Readonly<Record<ServerId, Progress>> | null;
  readonly received?: Received | null;
}

/** Limits what the leader of a Raft sends. Every step that can send passes through `sendLess`. */
export function withFlowControl(core: Raft): Raft<State> {
  const layered =
    <Input>(handler: (s: State, input: Input, env: Environment) => Step<State>) =>
    (s: State, input: Input, env: Environment) =>
      sendLess(handler(s, input, env), env);
  return {
    restart: core.restart,
    electionTimeout: (s, env) => sendLess(core.electionTimeout(s, env), env),
    heartbeatTimeout: (s, env) => sendLess(core.heartbeatTimeout(s, env), env, true),
    handleRequestVoteRequest: layered(core.handleRequestVoteRequest),
    handleRequestVoteResponse: layered(core.handleRequestVoteResponse),
    handleAppendEntriesRequest: layered(core.handleAppendEntriesRequest),
    handleAppendEntriesResponse: layered((s, m, env) => {
      const step = core.handleAppendEntriesResponse(s, m, env);
      return m.success || m.term < step.state.currentTerm ? step : retry(step, m.from);
    }),
    handleInstallSnapshotRequest: layered(core.handleInstallSnapshotRequest),
    handleInstallSnapshotResponse: layered(core.handleInstallSnapshotResponse),
    clientRequest: layered(core.clientRequest),
    changeServers: layered(core.changeServers),
    takeSnapshot: core.takeSnapshot,
    handleCustom: layered((s, m, env) =>
      m.name === 'SnapshotChunk' ? handleChunk(core, s, m, env) : handleChunkResponse(s, m, env),
    ),
  };
}

/** Replaces the requests of a step with those that the followers still need. */
function sendLess(step: Step<State>, env: Environment, isHeartbeat = false): Step<State> {
  let s = forgetOutdated(step.state);
  if (s.role !== 'leader') return { ...step, state: s };

  const effects = step.effects.filter((effect) => !isReplication(effect));
  for (const to of peers(s, env)) {
    const isGone = firstUnsent(s, to) <= baseIndex(s);
    const sent = (isGone ? sendSnapshot : sendEntries)(s, to, env, isHeartbeat);
    effects.push(...sent.effects);
    s = sent.state;
  }
  return { state: s, effects };
}

/**
 * A server drops chunks that it no longer needs, and its `progress` when it no longer leads.
 *
 * Why: `a` sends entries up to 9 in term 1, and another leader cuts its log back to 5. If `a` still knew of 9 when it
 * leads term 3, it would never send its new entries 6 to 9.
 */
function forgetOutdated(state: State): State {
  const s = state.progress && state.role !== 'leader' ? { ...state, progress: null } : state;
  if (!s.received) return s;
  const { term, lastIncludedIndex } = s.received;
  return term === s.currentTerm && lastIncludedIndex > s.commitIndex ? s : { ...s, received: null };
}

/**
 * A leader sends the entries that it has not sent yet, as far as the window reaches.
 *
 * Paper   dissertation §10.2.2 "it updates the next index to send immediately after sending the previous entry, rather
 *         than waiting for the previous entry's acknowledgment"
 * Spec    Replications(i, s)
 *
 * Why a window: `c` reads slowly. Without a limit, the queue to `c` would grow with each command until the leader has
 * no memory left. With it, the entries wait in the log, and leave in one batch when `c` responds.
 *
 * Why a heartbeat follows the last entry that was sent: `c` rejects it if any entry was lost, and acknowledges all of
 * them if only a response was lost. So the leader needs no timeout for its requests.
 *
 * Why `sentIndex` is not `matchIndex`: the entries may never arrive. A leader that counted them would commit an entry
 * that only it has.
 */
function sendEntries(s: State, to: ServerId, env: Environment, isHeartbeat: boolean): Step<State> {
  const first = firstUnsent(s, to);
  const room = Math.max(0, firstUnacknowledged(s, to) + windowEntries - first);
  const entries = entriesFrom(s, first, room);
  const isFirstContact = s.progress?.[to] === undefined;
  if (entries.length === 0 && !isHeartbeat && !isFirstContact) return { state: s, effects: [] };

  const prevLogIndex = first - 1;
  const prevLogTerm = termAt(s, prevLogIndex);
  assert(prevLogTerm !== undefined, 'a leader knows the entry before those that it sends');
  const request = send({
    type: 'AppendEntriesRequest',
    from: env.id,
    to,
    term: s.currentTerm,
    prevLogIndex,
    prevLogTerm,
    entries,
    leaderCommit: s.commitIndex,
  });
  const retriedFrom = isHeartbeat ? undefined : s.progress?.[to]?.retriedFrom;
  const progress = {
    sentIndex: prevLogIndex + entries.length,
    ...(retriedFrom && { retriedFrom }),
  };
  return { state: withProgress(s, to, progress), effects: [request] };
}

/**
 * After a rejection, a leader sends again from the first entry that is not acknowledged.
 *
 * Paper   dissertation §10.2.2 "If the AppendEntries consistency check fails, the leader may decrement the next index
 *         even further to retry sending the prior entry"
 * Spec    HandleAppendEntriesResponse(i, m)
 *
 * Why only once for each index and heartbeat: the first of 64 requests is lost, and `c` rejects the other 63. A leader
 * that reacted to each rejection would send the whole window 63 times.
 */
function retry(step: Step<State>, to: ServerId): Step<State> {
  const s = step.state;
  const from = firstUnacknowledged(s, to);
  const progress = s.progress?.[to];
  if (progress === undefined || progress.retriedFrom === from) return step;
  return { ...step, state: withProgress(s, to, { ...progress, sentIndex: 0, retriedFrom: from }) };
}

/**
 * A leader begins to send its snapshot, unless one is on its way. Until a response comes, its heartbeat is an empty chunk.
 *
 * Paper   Figure 13 "Invoked by leader to send chunks of a snapshot to a follower. Leaders always send chunks in order"
 * Spec    BeginTransfer(i, j)
 *
 * Why a heartbeat has no data: on a slow link, a chunk takes two heartbeats. The next chunk would wait behind two copies,
 * the one after it behind four, and so on.
 *
 * Why a newer snapshot replaces a first chunk: `c` is down for an hour. It would get an old snapshot, and then the new
 * one too.
 *
 * Why it replaces no later chunk: `c` would lose what it has collected, and might never get a whole snapshot. It then
 * needs a second transfer. So it catches up only if a transfer is faster than the leader's next snapshot.
 */
function sendSnapshot(s: State, to: ServerId, env: Environment, isHeartbeat: boolean): Step<State> {
  const chunk = s.progress?.[to]?.transfer?.chunk;
  if (chunk !== undefined && firstUnacknowledged(s, to) <= chunk.lastIncludedIndex) {
    if (!isHeartbeat) return { state: s, effects: [] };
    const goesOn = chunk.offset > 0 || chunk.lastIncludedIndex === baseIndex(s);
    const empty: Chunk = { ...chunk, data: '', done: false };
    if (goesOn) return { state: s, effects: [tell(s, to, 'SnapshotChunk', empty, env)] };
  }
  const start = { lastIncludedIndex: baseIndex(s), offset: 0 };
  return sendChunk(s, to, env, { ...start, unread: open(s.snapshot as Json) });
}

/** Sends the chunk at the beginning of `unread`. */
function sendChunk(
  s: State,
  to: ServerId,
  env: Environment,
  { unread, ...place }: { lastIncludedIndex: number; offset: number; unread: UnreadText },
): Step<State> {
  const { text, rest } = read(unread, chunkLength);
  const chunk: Chunk = { ...place, data: text, done: rest.length === 0 };
  return {
    state: withProgress(s, to, { sentIndex: 0, transfer: { chunk, rest } }),
    effects: [tell(s, to, 'SnapshotChunk', chunk, env)],
  };
}

/**
 * A follower collects the chunks of a snapshot, and installs it when it has all of them.
 *
 * Paper   Figure 13 "InstallSnapshot RPC, receiver 1-4"; "this gives the follower a sign of life with each chunk, so it
 *         can reset its election timer"
 * Spec    HandleSnapshotChunk(i, m)
 *
 * Why chunks: a whole snapshot takes a second to arrive, and the heartbeats wait behind it. `c` starts an election, and
 * then rejects the snapshot for its old term. The next leader fares no better.
 *
 * 2. "Create new snapshot file if first chunk (offset is 0)": the chunks must be of one term and one `lastIncludedIndex`.
 *    `c` has the first half of the snapshot at index 5, and gets the second half of the one at index 9. Together they
 *    are a state that no server ever had. Two leaders may also write the same state as different texts.
 * 3. "Write data into snapshot file at given offset": a chunk that arrives twice is stored once. A chunk after a gap is
 *    rejected. The chunks are only in memory, so a crash leaves such a gap.
 * 4. "Reply and wait for more data chunks if done is false": this response promises nothing. Only the last one, from
 *    chapter 7, raises `matchIndex`.
 *
 * Why it acknowledges at once what it has committed: that last response can be lost, and the chunks are gone.
 * If `c` rejected the leader's next one, it would get the whole snapshot again.
 */
function handleChunk(core: Raft, state: State, m: Custom, env: Environment): Step<State> {
  const { lastIncludedIndex, offset, data, done } = m.body as Chunk;
  const { from, to, term } = m;
  const isEmpty = data === '';
  const respond = (s: State, success: boolean): Effect =>
    tell(s, from, 'SnapshotChunkResponse', { lastIncludedIndex, offset, isEmpty, success }, env);
  if (term < state.currentTerm) return { state, effects: [respond(state, false)] };

  const s: State = followLeader(updateTerm(state, m), from);
  const before = [...persistIfChanged(state, s), ...timersAfter(state, s, { restart: true }, env)];
  if (lastIncludedIndex <= s.commitIndex) {
    const ack = { from: to, to: from, term, matchIndex: lastIncludedIndex };
    return { state: s, effects: [...before, send({ type: 'InstallSnapshotResponse', ...ack })] };
  }

  const isSame = s.received?.term === term && s.received.lastIncludedIndex === lastIncludedIndex;
  const { length, chunks } = isSame ? s.received : { length: 0, chunks: [] };
  const fits = offset === length && !isEmpty;
  if (!fits) return { state: s, effects: [...before, respond(s, offset < length)] };

  const all = [...chunks, data];
  if (!done) {
    const received = { term, lastIncludedIndex, length: length + data.length, chunks: all };
    return { state: { ...s, received }, effects: [...before, respond(s, true)] };
  }
  const snapshot: Snapshot = JSON.parse(all.join(''));
  const request = { type: 'InstallSnapshotRequest', from, to, term, snapshot } as const;
  return core.handleInstallSnapshotRequest(state, request, env);
}

/**
 * A leader sends the next chunk. After a rejection it forgets the transfer, so `sendLess` begins a new one.
 *
 * Paper   Figure 13 "Results: currentTerm, for leader to update itself"
 * Spec    HandleSnapshotChunkResponse(i, m)
 *
 * Why only the response to the chunk in flight: the network delivers a chunk twice, and `c` responds twice. If each
 * response caused a chunk, every duplicate would add one more to those in flight.
 *
 * Why it repeats the chunk after the response to a heartbeat: that heartbeat left after the chunk. So the chunk or its
 * response is probably lost.
 */
function handleChunkResponse(state: State, m: Custom, env: Environment): Step<State> {
  const { lastIncludedIndex, offset, isEmpty, success } = m.body as Receipt;
  const s: State = updateTerm(state, m);
  const counts = s.role === 'leader' && m.term === s.currentTerm;
  const transfer = counts ? s.progress?.[m.from]?.transfer : undefined;
  if (transfer?.chunk.lastIncludedIndex !== lastIncludedIndex || transfer.chunk.offset !== offset) {
    const timers = timersAfter(state, s, { restart: false }, env);
    return { state: s, effects: [...persistIfChanged(state, s), ...timers] };
  }
  const { chunk, rest } = transfer;
  if (isEmpty) return { state: s, effects: [tell(s, m.from, 'SnapshotChunk', chunk, env)] };
  if (!success) return { state: withProgress(s, m.from, { sentIndex: 0 }), effects: [] };
  const next = { lastIncludedIndex, offset: offset + chunk.data.length };
  return sendChunk(s, m.from, env, { ...next, unread: rest });
}

/** The Raft under this layer raises `nextIndex` only when a response arrives. */
function firstUnacknowledged(s: State, to: ServerId): number {
  return s.nextIndex[to] ?? lastIndex(s) + 1;
}

function firstUnsent(s: State, to: ServerId): number {
  return Math.max(firstUnacknowledged(s, to), (s.progress?.[to]?.sentIndex ?? 0) + 1);
}

function withProgress(s: State, to: ServerId, progress: Progress): State {
  return { ...s, progress: { ...s.progress, [to]: progress } };
}

function isReplication(effect: Effect): boolean {
  const type = effect.type === 'send' && effect.message.type;
  return type === 'AppendEntriesRequest' || type === 'InstallSnapshotRequest';
}

function tell(s: State, to: ServerId, name: string, body: Json, env: Environment): Effect {
  return send({ type: 'Custom', from: env.id, to, term: s.currentTerm, name, body });
}
