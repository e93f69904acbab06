/**
 * Chapter 16.1: how a leader sends each entry once (dissertation §10.2.2).
 *
 * `s1` sends entry 1 to `s3`, and gets another command before `s3` responds. Chapter 4 now sends entries 1 and 2. To
 * wait for the response would cost a round trip. With pipelining, `s1` assumes that entry 1 will arrive, and sends only
 * entry 2.
 *
 * `sendEntries` remembers the requests in flight, `nextEntries` limits them, and `retry` repairs a loss.
 *
 * @module
 */
import type {
  Environment,
  LogEntry,
  ServerId,
  ServerState,
  Step,
} from '../../skeleton/contract/index.ts';
import { assert } from '../assert.ts';
import { send } from '../effects.ts';
import { entriesFrom, lastIndex, termAt } from '../log.ts';
import { estimateLength } from './json-text.ts';

/**
 * A leader sends the next entries that it has not sent yet.
 *
 * Paper   dissertation §10.2.2 "it updates the next index to send immediately after sending the previous entry, rather
 *         than waiting for the previous entry's acknowledgment"
 * Spec    Replications(i, s)
 *
 * Why a heartbeat follows the last entry that was sent: `s3` rejects it if any entry was lost, and acknowledges all of
 * them if only a response was lost. So the leader needs no timeout for its requests.
 *
 * Why sending does not raise `matchIndex`: the entries may never arrive. A leader that counted them would commit an
 * entry that only it has.
 */
export function sendEntries(
  s: PipelineState,
  to: ServerId,
  env: Environment,
  isHeartbeat: boolean,
): Step<PipelineState> {
  const { entries, length } = nextEntries(s, to);
  const isFirstContact = s.progress?.[to] === undefined;
  if (entries.length === 0 && !isHeartbeat && !isFirstContact) return { state: s, effects: [] };

  const prevLogIndex = firstUnsent(s, to) - 1;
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
  const sent = entries.length === 0 ? [] : [{ lastIndex: prevLogIndex + entries.length, length }];
  const progress = { requests: [...inFlight(s, to), ...sent], ...(retriedFrom && { retriedFrom }) };
  return { state: withProgress(s, to, progress), effects: [request] };
}

/** A leader's record of what it has sent to one follower. */
interface Progress {
  /** For each request, the index of its last entry and the number of characters in its entries. */
  readonly requests: readonly { readonly lastIndex: number; readonly length: number }[];
  /** The index from which the leader has sent again since its last heartbeat. */
  readonly retriedFrom?: number;
}

/** A server that, as leader, has such a record for each follower. */
export interface PipelineState extends ServerState {
  readonly progress?: Readonly<Record<ServerId, Progress>> | null;
}

/**
 * A leader fills one request, unless too much is in flight. That limit is the window.
 *
 * Why a window: `s3` reads slowly. Without a limit, the queue to `s3` would grow with each command until the leader has
 * no memory left. With it, the entries wait in the log, and leave in one batch when `s3` responds.
 *
 * Why it counts characters too: `s3` has missed 64 entries of 100 KB. As one request, they take half a second at 100
 * Mbit/s, and `s3` starts an election. As 32 requests they take as long, but each resets its election timer.
 *
 * Why the first entry always fits: an entry that is longer than the limit would otherwise block the log forever.
 */
function nextEntries(s: PipelineState, to: ServerId): { entries: LogEntry[]; length: number } {
  const first = firstUnsent(s, to);
  const isFull = inFlight(s, to).reduce((sum, { length }) => sum + length, 0) >= windowLength;
  const room = isFull ? 0 : Math.max(0, firstUnacknowledged(s, to) + windowEntries - first);
  const entries: LogEntry[] = [];
  let length = 0;
  for (const entry of entriesFrom(s, first, room)) {
    const longer = length + estimateLength(entry);
    if (longer > requestLength && entries.length > 0) break;
    entries.push(entry);
    length = longer;
  }
  return { entries, length };
}

/** The number of entries in flight that fill the window. */
export const windowEntries = 64;

/** The number of characters in flight that fill the window. A follower gets one window in each round trip. */
export const windowLength = 1_000_000;

/**
 * The number of characters that the entries of one request may have.
 *
 * A request must arrive within 100 ms: the shortest election timeout, less one heartbeat interval. With one byte for
 * each character, the link needs 2.5 MB/s. An entry is never split, so one of 5 MB needs 50 MB/s. On a slower link,
 * lower this number and the size of your commands, or raise the election timeout.
 */
const requestLength = 250_000;

/**
 * After a rejection, a leader sends again from the first entry that is not acknowledged.
 *
 * Paper   dissertation §10.2.2 "If the AppendEntries consistency check fails, the leader may decrement the next index
 *         even further to retry sending the prior entry"
 * Spec    HandleAppendEntriesResponse(i, m)
 *
 * Why only once for each index and heartbeat: the first of 64 requests is lost, and `s3` rejects the other 63. A leader
 * that reacted to each rejection would send the whole window 63 times. On a slow link, the rejections span several
 * heartbeats, so one loss can still cost several windows.
 */
export function retry(step: Step<PipelineState>, to: ServerId): Step<PipelineState> {
  const s = step.state;
  const from = firstUnacknowledged(s, to);
  const progress = s.progress?.[to];
  if (progress === undefined || progress.retriedFrom === from) return step;
  return { ...step, state: withProgress(s, to, { requests: [], retriedFrom: from }) };
}

/** The Raft under this layer raises `nextIndex` only when a response arrives. */
export function firstUnacknowledged(s: PipelineState, to: ServerId): number {
  return s.nextIndex[to] ?? lastIndex(s) + 1;
}

/** The index after the last entry that is in flight or acknowledged. */
export function firstUnsent(s: PipelineState, to: ServerId): number {
  const sentIndex = s.progress?.[to]?.requests.at(-1)?.lastIndex ?? 0;
  return Math.max(firstUnacknowledged(s, to), sentIndex + 1);
}

function inFlight(s: PipelineState, to: ServerId): Progress['requests'] {
  const first = firstUnacknowledged(s, to);
  return s.progress?.[to]?.requests.filter((request) => request.lastIndex >= first) ?? [];
}

function withProgress(s: PipelineState, to: ServerId, progress: Progress): PipelineState {
  return { ...s, progress: { ...s.progress, [to]: progress } };
}
