/**
 * Finds the step behind an election that began too early. That step failed to restart or cancel the election timer, or
 * set it too short, or a leader set its heartbeat timer too long.
 */
import type { Effect, SetTimer } from '../../../skeleton/contract/index.ts';
import { sentIn } from '../../run/report/stall/duty.ts';
import { writeAfter } from '../../run/report/writes.ts';
import type { StepEvent } from '../../trace/event.ts';
import { nameOf } from '../../trace/server-name.ts';
import type { SuspectStep } from '../suspect-step.ts';

/** The shortest election timeout that the handouts allow, less a rounding error. */
const TIMEOUT_MIN_MS = 149;

/** The steps of a server that its next election depends on. */
interface TimerHistory {
  /** The last step that set the election timer. */
  armed?: StepEvent;
  /** The last step with a {@link reasonToWait}. */
  mustWait?: StepEvent;
  /** The write in flight, if the disk is slow. */
  write: number | null;
}

/** Returns the cause of the last early election; `null` if all came in time. */
export function earlyElectionIn(steps: readonly StepEvent[]): SuspectStep | null {
  const servers = new Map<string, TimerHistory>();
  let cause: SuspectStep | null = null;
  for (const step of steps) {
    const history = servers.get(step.server) ?? { write: null };
    servers.set(step.server, history);
    if (beginsElection(step)) cause = causeOf(step, history) ?? cause;
    if (step.effects.some(setsElectionTimer)) history.armed = step;
    history.write = writeAfter(step, history.write);
    // While a write is in flight, a server that does not lead may put off a message, and with it the restart of its timer.
    const mayPutOff =
      history.write !== null && step.state.role !== 'leader' && history.armed !== step;
    if (reasonToWait(step) !== null && !mayPutOff) history.mustWait = step;
  }
  return cause;
}

/** Finds the last step in which a leader set its heartbeat timer to more than the shortest election timeout. */
export function lateHeartbeatIn(steps: readonly StepEvent[]): SuspectStep | null {
  const isLate = (one: Effect): one is SetTimer =>
    one.type === 'setTimer' && one.timer === 'heartbeat' && one.ms > TIMEOUT_MIN_MS;
  const event = steps.findLast(
    ({ state, effects }) => state.role === 'leader' && effects.some(isLate),
  );
  const timer = event?.effects.find(isLate);
  if (!event || !timer) return null;
  const remark = `${nameOf(event.server)} set its heartbeat timer to ${Math.round(timer.ms)} ms, but heartbeats must come well before any election timeout`;
  return { event, path: ['effects', `${event.effects.indexOf(timer)}`, 'ms'], remark };
}

function beginsElection({ input, before, state }: StepEvent): boolean {
  return input.type === 'electionTimeout' && state.currentTerm !== before?.currentTerm;
}

function setsElectionTimer(effect: Effect): effect is SetTimer {
  return effect.type === 'setTimer' && effect.timer === 'election';
}

/** Finds the step that let the election timer fire too early, in the step `fired`. Returns `null` if it was in time. */
function causeOf(fired: StepEvent, { armed, mustWait }: TimerHistory): SuspectStep | null {
  const timer = armed?.effects.findLast(setsElectionTimer);
  if (!armed || !timer || !mustWait) return null;
  // A schedule can fire a timer before it is due. That is no fault of the server.
  const firedOffSchedule = Math.abs(armed.at + timer.ms - fired.at) > 0.01;
  if (firedOffSchedule) return null;
  const isLeader = fired.before?.role === 'leader';
  if (!isLeader && fired.at - mustWait.at >= TIMEOUT_MIN_MS) return null;
  const [name, end] = [nameOf(fired.server), `which fired in #${fired.n}`];
  // The timer is older than the reason to wait, or a new leader has set it in the step in which it won.
  const wasLeftRunning = armed.n < mustWait.n || (isLeader && armed === mustWait);
  if (wasLeftRunning) {
    const [action, beside] = reasonToWait(mustWait) ?? [];
    const remark = `${name} ${action}, but did not ${isLeader ? 'cancel' : 'restart'} its election timer, ${end}`;
    return { event: mustWait, path: null, remark, beside, skipped: 'setTimer' };
  }
  const how = isLeader ? 'as leader' : `of only ${Math.floor(timer.ms)} ms`;
  const path = ['effects', `${armed.effects.indexOf(timer)}`, 'ms'];
  return { event: armed, path, remark: `${name} set an election timer ${how}, ${end}` };
}

/**
 * If a server must not start an election right after this step, returns what it did there, such as "granted its vote",
 * and the field of the state that records this.
 */
function reasonToWait(step: StepEvent): readonly [action: string, field: string] | null {
  const { input, before, state } = step;
  if (before === null) return ['started', 'role'];
  if (state.role === 'leader') return before.role === 'leader' ? null : ['became leader', 'role'];
  if (beginsElection(step)) return ['started an election', 'role'];
  if (sentIn(step, 'RequestVoteResponse')?.voteGranted) return ['granted its vote', 'votedFor'];
  if (input.type !== 'deliver' || input.message.term !== state.currentTerm) return null;
  const isOfLeader = /^(AppendEntries|InstallSnapshot)Request$/.test(input.message.type);
  return isOfLeader ? ['heard its leader', 'leaderId'] : null;
}
