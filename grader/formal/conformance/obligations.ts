/**
 * Checks two obligations that the specification does not model: timers and responses to clients.
 *
 * Timers: a server that may start an election has an election timer, and a leader has a heartbeat timer. If this is
 * true before a step, it must be true after it. A timer that fired is no longer set. Other timers do not matter,
 * because the comparison gives every server both timeouts in every state.
 *
 * Responses: a server responds exactly once to each command or configuration change. It either rejects the request or
 * accepts it with the new entry's index and term. It sends no other responses to clients.
 */
import type {
  Effect,
  LogEntry,
  ServerId,
  ServerState,
  TimerName,
} from '../../../skeleton/contract/index.ts';
import { entriesBetween, lastIndex } from '../../trace/log.ts';
import type { ServerIdentity } from './server.ts';

interface HandledStep {
  readonly action: string;
  /** `null` when the server boots. */
  readonly before: ServerState | null;
  readonly state: ServerState;
  readonly effects: readonly Effect[];
  readonly identity: ServerIdentity;
}

/** The first broken obligation of a step, or `null`. */
export function brokenObligation(step: HandledStep): string | null {
  return missingTimer(step) ?? wrongAnswer(step);
}

const GOES_OFF: Readonly<Record<string, TimerName>> = {
  ElectionTimeout: 'election',
  HeartbeatTimeout: 'heartbeat',
};

function missingTimer({ action, before, state, effects, identity }: HandledStep): string | null {
  const armed = new Set<TimerName>();
  const old = before === null ? null : timerOf(before, identity);
  if (old !== null) armed.add(old);
  const gone = GOES_OFF[action];
  if (gone !== undefined) armed.delete(gone);
  for (const effect of effects) {
    if (effect.type === 'setTimer') armed.add(effect.timer);
    if (effect.type === 'cancelTimer') armed.delete(effect.timer);
  }
  const needed = timerOf(state, identity);
  if (needed === null || armed.has(needed)) return null;
  return `leaves a ${state.role} without its ${needed} timer`;
}

/** The timer that a server needs to act again; `null` if the server is waiting to be added. */
function timerOf(s: ServerState, identity: ServerIdentity): TimerName | null {
  if (s.role === 'leader') return 'heartbeat';
  return belongs(s, identity) ? 'election' : null;
}

/** `Belongs(i, s)` */
function belongs(s: ServerState, { id, firstServers }: ServerIdentity): boolean {
  const first = s.snapshot?.servers ?? firstServers;
  const committed = entriesBetween(s, 1, s.commitIndex).flatMap(serversIn).at(-1) ?? first;
  const uncommitted = entriesBetween(s, s.commitIndex + 1).flatMap(serversIn);
  return [committed, ...uncommitted].some((servers) => servers.includes(id));
}

function serversIn({ payload }: LogEntry): (readonly ServerId[])[] {
  return payload.kind === 'config' ? [payload.servers] : [];
}

/** The kind of entry that a client requests. */
const REQUESTED: Readonly<Record<string, 'command' | 'config'>> = {
  ClientRequest: 'command',
  ChangeServers: 'config',
};

function wrongAnswer({ action, before, state, effects }: HandledStep): string | null {
  const answers = effects.filter(({ type }) => type === 'accepted' || type === 'rejected');
  const requested = REQUESTED[action];
  if (requested === undefined || before === null) {
    return answers.length === 0 ? null : 'responds to a client that has sent no request';
  }
  const [answer] = answers;
  if (answer === undefined || answers.length > 1)
    return `sends ${answers.length} responses to a client`;
  const last = lastIndex(state);
  const appended = last > lastIndex(before) && state.log.at(-1)?.payload.kind === requested;
  if (!appended) return answer.type === 'rejected' ? null : 'accepts a request without an entry';
  const right =
    answer.type === 'accepted' && answer.index === last && answer.term === state.currentTerm;
  return right ? null : `appends an entry at index ${last} and responds ${JSON.stringify(answer)}`;
}
