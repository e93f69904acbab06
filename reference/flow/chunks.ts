/**
 * Chapter 16.2: how a leader sends a snapshot in chunks (§7, Figure 13).
 *
 * `s3` needs entries that `s1` has discarded, so it must get the snapshot. A store of 30 MB takes 2.4 s at 100 Mbit/s,
 * and `s3` waits at most 0.3 s for a message. So `s1` cuts the snapshot's JSON text into chunks, and each resets the
 * election timer of `s3`. One chunk is in flight at a time.
 *
 * `sendSnapshot` begins a transfer, `handleChunk` collects the chunks, and `handleChunkResponse` sends the next one.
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
import { send } from '../effects.ts';
import { baseIndex } from '../log.ts';
import { followLeader } from '../replication.ts';
import { persistIfChanged, timersAfter, updateTerm } from '../term.ts';
import { open, read, type UnreadText } from './json-text.ts';

/**
 * A leader begins to send its snapshot, unless one is on its way. Until a response comes, its heartbeat is an empty chunk,
 * or the first chunk of a newer snapshot.
 *
 * Paper   Figure 13 "Invoked by leader to send chunks of a snapshot to a follower. Leaders always send chunks in order"
 * Spec    BeginTransfer(i, j)
 *
 * Why a heartbeat has no data: on a slow link, a chunk takes two heartbeats. The next chunk would wait behind two copies,
 * the one after it behind four, and so on.
 */
export function sendSnapshot(
  s: ChunkState,
  to: ServerId,
  env: Environment,
  isHeartbeat: boolean,
): Step<ChunkState> {
  const chunk = s.transfers?.[to]?.chunk;
  if (chunk === undefined) return sendChunk(s, to, firstChunk(s), env);
  if (!isHeartbeat) return { state: s, effects: [] };
  if (isReplaced(chunk, s)) return sendChunk(s, to, firstChunk(s), env);
  const empty: Chunk = { ...chunk, data: '', done: false };
  return { state: s, effects: [tell(s, to, 'SnapshotChunk', empty, env)] };
}

/** The body of the message `SnapshotChunk`. */
type Chunk = Readonly<{
  lastIncludedIndex: number;
  offset: number;
  /** The part of the snapshot's JSON text that begins at `offset`. */
  data: string;
  done: boolean;
  /** The number of times that the leader has sent this part. */
  attempt: number;
}>;

/** The chunk in flight, and the text after it. */
type Transfer = Readonly<{ chunk: Chunk; rest: UnreadText }>;

/** A server that has `transfers` as a leader, and the chunks that it has `received` as a follower. */
export interface ChunkState extends ServerState {
  readonly transfers?: Readonly<Record<ServerId, Transfer>> | null;
  readonly received?: Received | null;
}

/**
 * A newer snapshot replaces one whose first chunk is still in flight.
 *
 * Why: `s3` is down for an hour. It would get an old snapshot, and then the new one too.
 *
 * Why it replaces no later chunk: `s3` would lose what it has collected, and might never get a whole snapshot.
 */
function isReplaced(chunk: Chunk, s: ChunkState): boolean {
  return chunk.offset === 0 && chunk.lastIncludedIndex < baseIndex(s);
}

/**
 * The number of characters in a chunk.
 *
 * Like a request with entries, a chunk must arrive within 100 ms. With one byte for each character, the link needs
 * 2.5 MB/s. On a slower link, lower this number or raise the election timeout. But a transfer moves only one chunk in
 * each round trip, which is 5 MB/s if that takes 50 ms.
 */
export const chunkLength = 250_000;

/**
 * A follower collects the chunks of a snapshot, and installs it when it has all of them.
 *
 * Paper   Figure 13 "InstallSnapshot RPC, receiver 1-4"; "this gives the follower a sign of life with each chunk, so it
 *         can reset its election timer"
 * Spec    HandleSnapshotChunk(i, m)
 *
 * 2. "Create new snapshot file if first chunk (offset is 0)": the chunks must be of one term and one `lastIncludedIndex`.
 *    `s3` has the first half of the snapshot at index 5, and gets the second half of the one at index 9. Together they
 *    are a state that no server ever had. Two leaders may also write the same state as different texts.
 * 3. "Write data into snapshot file at given offset": a chunk that arrives twice is stored once. A chunk after a gap is
 *    rejected. The chunks are only in memory, so a crash leaves such a gap.
 * 4. "Reply and wait for more data chunks if done is false": this response promises nothing. Only the last one, from
 *    chapter 7, raises `matchIndex`.
 *
 * Why it acknowledges at once what it has committed: that last response can be lost, and the chunks are gone. If `s3`
 * rejected the leader's next one, it would get the whole snapshot again.
 */
export function handleChunk(
  core: Raft,
  state: ChunkState,
  m: Custom,
  env: Environment,
): Step<ChunkState> {
  const { lastIncludedIndex, offset, data, done, attempt } = m.body as Chunk;
  const { from, to, term } = m;
  const isEmpty = data === '';
  const respond = (s: ChunkState, success: boolean): Effect =>
    tell(
      s,
      from,
      'SnapshotChunkResponse',
      { lastIncludedIndex, offset, attempt, isEmpty, success },
      env,
    );
  if (term < state.currentTerm) return { state, effects: [respond(state, false)] };

  const s: ChunkState = followLeader(updateTerm(state, m), from);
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

/** The beginning of a snapshot, on a follower. */
interface Received {
  readonly term: number;
  readonly lastIncludedIndex: number;
  readonly length: number;
  readonly chunks: readonly string[];
}

/** A follower drops its chunks when their term ends, or when it has committed all that their snapshot covers. */
export function forgetChunks(s: ChunkState): ChunkState {
  if (!s.received) return s;
  const { term, lastIncludedIndex } = s.received;
  return term === s.currentTerm && lastIncludedIndex > s.commitIndex ? s : { ...s, received: null };
}

/**
 * A leader sends the next chunk. After a rejection, it begins again.
 *
 * Paper   Figure 13 "Results: currentTerm, for leader to update itself"
 * Spec    HandleSnapshotChunkResponse(i, m)
 *
 * Why only the response to the chunk in flight: the network delivers a chunk twice, and `s3` responds twice. If each
 * response caused a chunk, every duplicate would add one more to those in flight.
 *
 * Why it repeats the chunk after the response to a heartbeat: that heartbeat left after the chunk. So the chunk or its
 * response is probably lost.
 *
 * Why only once for each attempt: a chunk is lost, and `s3` stalls for 10 s. Then it responds to 200 heartbeats, and
 * would get 200 copies. Only a heartbeat that left after the last copy shows that this copy is lost too.
 */
export function handleChunkResponse(
  state: ChunkState,
  m: Custom,
  env: Environment,
): Step<ChunkState> {
  const { lastIncludedIndex, offset, attempt, isEmpty, success } = m.body as ChunkResponse;
  const s: ChunkState = updateTerm(state, m);
  const counts = s.role === 'leader' && m.term === s.currentTerm;
  const transfer = counts ? s.transfers?.[m.from] : undefined;
  if (transfer?.chunk.lastIncludedIndex !== lastIncludedIndex || transfer.chunk.offset !== offset) {
    const timers = timersAfter(state, s, { restart: false }, env);
    return { state: s, effects: [...persistIfChanged(state, s), ...timers] };
  }
  const { chunk, rest } = transfer;
  const isRejected = !isEmpty && !success;
  if (isRejected || isReplaced(chunk, s)) return sendChunk(s, m.from, firstChunk(s), env);
  if (isEmpty && attempt !== chunk.attempt) return { state: s, effects: [] };
  const next = isEmpty
    ? { chunk: { ...chunk, attempt: attempt + 1 }, rest }
    : readChunk(rest, lastIncludedIndex, offset + chunk.data.length);
  return sendChunk(s, m.from, next, env);
}

/** The body of the message `SnapshotChunkResponse`. It names the chunk that it answers. */
export type ChunkResponse = Readonly<{
  lastIncludedIndex: number;
  offset: number;
  attempt: number;
  isEmpty: boolean;
  success: boolean;
}>;

function firstChunk(s: ChunkState): Transfer {
  return readChunk(open(s.snapshot as Json), baseIndex(s), 0);
}

function readChunk(unread: UnreadText, lastIncludedIndex: number, offset: number): Transfer {
  const { text: data, rest } = read(unread, chunkLength);
  return { chunk: { lastIncludedIndex, offset, data, done: rest.length === 0, attempt: 1 }, rest };
}

function sendChunk(
  s: ChunkState,
  to: ServerId,
  transfer: Transfer,
  env: Environment,
): Step<ChunkState> {
  const state = { ...s, transfers: { ...s.transfers, [to]: transfer } };
  return { state, effects: [tell(s, to, 'SnapshotChunk', transfer.chunk, env)] };
}

function tell(s: ChunkState, to: ServerId, name: string, body: Json, env: Environment): Effect {
  return send({ type: 'Custom', from: env.id, to, term: s.currentTerm, name, body });
}
