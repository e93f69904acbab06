/**
 * Finds a server that keeps repeating a request which its peer has already answered.
 *
 * A correct Raft may repeat a request too, for example because it sends its last entries with every heartbeat. So in a
 * run without progress, a repetition counts only if it takes the place of a request that the peer needs.
 */
import type { Message, ServerId } from '../../../../skeleton/contract/index.ts';
import { hasName } from '../../../checkers/extensions/bodies.ts';
import type { StepEvent, TraceEvent } from '../../../trace/event.ts';
import { lastIndex } from '../../../trace/log.ts';
import { nameOf } from '../../../trace/server-name.ts';
import { TIMEOUT_MAX_MS } from '../timers.ts';

/** Fewer repetitions could be those of late or lost messages. */
const TIMES_MIN = 5;

/** One step that repeats a request. */
export interface RepeatedRequest {
  readonly step: StepEvent;
  /** The index of the request among the step's effects. */
  readonly effectAt: number;
  readonly request: Message;
  /** Completes "In #7, s1 …". */
  readonly text: string;
}

/** The repetitions from one server to one peer, with no new request between them. */
export interface RequestLoop {
  readonly first: RepeatedRequest;
  readonly last: RepeatedRequest;
  readonly times: number;
}

/** The answers that a server has got from one peer in its term, and its repetitions since then. */
interface PeerAnswers {
  /** The index in the last response to entries or a snapshot; `null` if that was a rejection, or there is none. */
  acknowledged: number | null;
  /** The highest index that the server's requests have let the peer commit. */
  announced: number;
  hasVoted: boolean;
  loop: RequestLoop | null;
}

/**
 * Returns the loop that began first among those that last until the end of the run; `null` if there is none.
 *
 * @param isFlood - True if the run has failed because of its messages. Then every repetition counts.
 */
export function requestLoopAtEnd(
  events: readonly TraceEvent[],
  isFlood: boolean,
): RequestLoop | null {
  const servers = new Map<ServerId, Map<ServerId, PeerAnswers>>();
  for (const event of events) {
    if (event.kind === 'crash') servers.delete(event.server);
    if (event.kind !== 'step') continue;
    if (event.state.currentTerm !== event.before?.currentTerm) servers.delete(event.server);
    const peers = servers.get(event.server) ?? new Map<ServerId, PeerAnswers>();
    servers.set(event.server, peers);
    followStep(event, peers, isFlood);
  }
  const end = events.at(-1)?.at ?? 0;
  const lasts = ({ first, last, times }: RequestLoop): boolean => {
    const isLong = isFlood || last.step.at - first.step.at >= TIMEOUT_MAX_MS;
    return times >= TIMES_MIN && isLong && end - last.step.at <= TIMEOUT_MAX_MS;
  };
  const loops = [...servers.values()].flatMap((peers) =>
    [...peers.values()].flatMap(({ loop }) => (loop && lasts(loop) ? loop : [])),
  );
  return loops.sort((one, other) => one.first.step.n - other.first.step.n)[0] ?? null;
}

/** `From #12 on, s1 repeats a request 400 times that s2 has already answered.` */
export function requestLoopText({ first, times }: RequestLoop): string {
  const [server, peer] = [nameOf(first.step.server), nameOf(first.request.to)];
  return `From #${first.step.n} on, ${server} repeats a request ${times} times that ${peer} has already answered.`;
}

function followStep(step: StepEvent, peers: Map<ServerId, PeerAnswers>, isFlood: boolean): void {
  const answersOf = (peer: ServerId): PeerAnswers => {
    const answers = peers.get(peer) ?? {
      acknowledged: null,
      announced: 0,
      hasVoted: false,
      loop: null,
    };
    peers.set(peer, answers);
    return answers;
  };
  const got = step.input.type === 'deliver' ? step.input.message : null;
  if (got?.term === step.state.currentTerm) noteAnswer(got, answersOf(got.from));
  for (const [effectAt, effect] of step.effects.entries()) {
    if (effect.type !== 'send') continue;
    const request = effect.message;
    const answers = answersOf(request.to);
    answers.announced = Math.max(answers.announced, committableBy(request));
    const text = describeRepetition(request, answers, got);
    const counts = isFlood || holdsUp(request, answers, step);
    if (text !== null && counts) {
      const last = { step, effectAt, request, text };
      const { first = last, times = 0 } = answers.loop ?? {};
      answers.loop = { first, last, times: times + 1 };
    } else if (!counts || carriesLog(request)) {
      answers.loop = null;
    }
  }
}

function noteAnswer(got: Message, answers: PeerAnswers): void {
  if (got.type === 'RequestVoteResponse') answers.hasVoted = true;
  if (got.type !== 'AppendEntriesResponse' && got.type !== 'InstallSnapshotResponse') return;
  const isPositive = got.type === 'AppendEntriesResponse' ? got.success : got.matchIndex > 0;
  answers.acknowledged = isPositive ? got.matchIndex : null;
}

/**
 * Says what a message repeats. Returns `null` if it is no request that the peer has answered.
 *
 * @param got - The message that the same step has received.
 */
function describeRepetition(
  request: Message,
  { acknowledged, hasVoted }: PeerAnswers,
  got: Message | null,
): string | null {
  const peer = nameOf(request.to);
  if (request.type === 'RequestVoteRequest' && hasVoted)
    return `asked ${peer} for its vote again, although ${peer} had answered in this term`;
  // Each timeout begins a new round of pre-votes, and a heartbeat is always due again. So these two repeat a request
  // only if they follow directly on its answer.
  const answer = got?.from === request.to ? got : null;
  if (hasName(request, 'PreVoteRequest') && answer && hasName(answer, 'PreVoteResponse'))
    return `asked ${peer} for its pre-vote again, although ${peer} had just answered`;
  const end = lastIndexIn(request);
  if (end === null || acknowledged === null || end > acknowledged) return null;
  if (!carriesLog(request))
    return answer && `sent ${peer} a heartbeat again, although ${peer} had just acknowledged one`;
  const content = request.type === 'InstallSnapshotRequest' ? 'the snapshot' : 'entries';
  return `sent ${peer} ${content} up to index ${end} again, although ${peer} had acknowledged index ${acknowledged}`;
}

/** True unless a leader's peer has the whole log, and can know what is committed. */
function holdsUp(
  request: Message,
  { acknowledged, announced }: PeerAnswers,
  { state }: StepEvent,
): boolean {
  if (lastIndexIn(request) === null) return true;
  return (acknowledged ?? 0) < lastIndex(state) || announced < state.commitIndex;
}

/** True for a snapshot, and for a request with entries. */
function carriesLog(request: Message): boolean {
  if (request.type === 'AppendEntriesRequest') return request.entries.length > 0;
  return request.type === 'InstallSnapshotRequest';
}

/** The index that the receiver of a leader's request acknowledges; `null` for other messages. */
function lastIndexIn(request: Message): number | null {
  if (request.type === 'AppendEntriesRequest') return request.prevLogIndex + request.entries.length;
  return request.type === 'InstallSnapshotRequest' ? request.snapshot.lastIncludedIndex : null;
}

/** The highest index that a message lets its receiver commit. */
export function committableBy(request: Message): number {
  const end = lastIndexIn(request) ?? 0;
  return request.type === 'AppendEntriesRequest' ? Math.min(request.leaderCommit, end) : end;
}
