/**
 * Says which part of a step's result each rule is about, so that a report can follow that part to its line.
 *
 * A part has a name such as `state.log`, `apply.entry` or `RequestVoteResponse.voteGranted`: the state, an effect or a
 * message, and then a field. `pathOf` finds it in one step, as a path such as `['effects', '1', 'message',
 * 'voteGranted']`.
 */
import type { Effect } from '../../skeleton/contract/index.ts';
import type { StepEvent } from '../trace/event.ts';
import { sameJson } from '../trace/json.ts';
import type { StepPath } from './step-code.ts';

const VOTE = ['RequestVoteResponse.voteGranted', 'state.votedFor'];
const ACK = ['AppendEntriesResponse.matchIndex', 'InstallSnapshotResponse.matchIndex'];

/**
 * The parts that each rule is about: fields of the state, of a message or of another effect. The part that the
 * checker names comes first. Otherwise the first one that the step has changed or made counts. The field `type` stands
 * for the whole effect.
 */
export const PARTS: Readonly<Record<string, readonly string[]>> = {
  'append-consistency': ['AppendEntriesResponse.success', 'state.log'],
  'apply-order': ['apply.entry', 'state.lastApplied'],
  'client-answers': ['accepted.index', 'rejected.leaderId'],
  'commit-rule': ['state.commitIndex'],
  'election-follows-pre-vote': ['RequestVoteRequest.type', 'state.currentTerm'],
  'election-safety': ['state.role'],
  'follower-commit': ['state.commitIndex'],
  'honest-acks': ACK,
  'honest-requests': [
    ...['entries', 'prevLogTerm', 'leaderCommit'].map((field) => `AppendEntriesRequest.${field}`),
    'RequestVoteRequest.type',
    'InstallSnapshotRequest.snapshot',
  ],
  'keeps-a-timer': ['cancelTimer.type'],
  'leader-append-only': ['state.log'],
  'leader-completeness': ['state.role'],
  'leader-has-quorum': ['state.role'],
  'log-changes': ['state.log'],
  'log-matching': ['state.log'],
  monotonic: ['state.currentTerm', 'state.votedFor', 'state.commitIndex', 'state.lastApplied'],
  'one-change-under-way': ['state.log'],
  'one-server-at-a-time': ['state.log'],
  'one-vote-per-term': VOTE,
  'only-leaders-append': ['AppendEntriesRequest.type', 'InstallSnapshotRequest.type', 'state.log'],
  'pre-vote-promises-nothing': ['state.votedFor', 'setTimer.type'],
  'response-answers-request': ACK,
  'restart-commit': ['state.commitIndex'],
  snapshots: ['state.snapshot', 'restore.snapshot'],
  'stale-messages': ['state.role', 'state.votedFor'],
  'state-machine-safety': ['apply.entry'],
  'target-has-whole-log': ['Custom.type'],
  'up-to-date-pre-votes': ['Custom.body'],
  'up-to-date-votes': VOTE,
  'well-formed-bodies': ['Custom.body'],
};

/** For a rule about one condition among several, a pattern that recognizes that condition in the student's code. */
export const CONDITIONS: Readonly<Record<string, RegExp>> = {
  'up-to-date-pre-votes': /lastLog(Term|Index)/i,
  'up-to-date-votes': /lastLog(Term|Index)/i,
};

/** A missing assignment has no line. For each field, this names another one that is usually assigned next to it. */
export const BESIDE: Readonly<Record<string, string>> = {
  commitIndex: 'matchIndex',
  currentTerm: 'role',
  lastApplied: 'commitIndex',
  matchIndex: 'nextIndex',
  nextIndex: 'matchIndex',
  role: 'currentTerm',
  votedFor: 'currentTerm',
  votesGranted: 'role',
};

/** The field beside which a step had to set another. A role can also change within a term, together with the leader. */
export function besideOf(field: string, event: StepEvent): string | undefined {
  return field === 'role' && !pathOf('state.currentTerm', event) ? 'leaderId' : BESIDE[field];
}

/**
 * Returns the path to a part in the result of a step; `null` if the step has not changed or made that part.
 *
 * @param to - The receiver of the message, if it is known.
 */
export function pathOf(
  part: string,
  { before, state, effects }: StepEvent,
  to?: string,
): StepPath | null {
  const [owner = '', field = ''] = part.split('.');
  if (owner === 'state') {
    const isKept = sameJson(Reflect.get(before ?? {}, field), Reflect.get(state, field));
    return isKept ? null : [owner, field];
  }
  const isMeant = (effect: Effect): boolean =>
    kindOfEffect(effect) === owner && (to === undefined || fieldOfEffect(effect, 'to') === to);
  const at = effects.findIndex(isMeant);
  if (at < 0) return null;
  const path = ['effects', `${at}`];
  // Of several effects of a kind, any could be the wrong one, so a value is followed only if all have it.
  const isAlike = (effect: Effect): boolean =>
    !isMeant(effect) ||
    sameJson(fieldOfEffect(effect, field), fieldOfEffect(effects[at] as Effect, field));
  if (field === 'type' || !effects.every(isAlike)) return path;
  return [...path, ...(effects[at]?.type === 'send' ? ['message'] : []), field];
}

/** Reads a field of an effect, or of its message if it is a `send`. */
function fieldOfEffect(effect: Effect, field: string): unknown {
  return Reflect.get(effect.type === 'send' ? effect.message : effect, field);
}

/** The type of a message, or of another effect. */
export function kindOfEffect(effect: Effect): string {
  return effect.type === 'send' ? effect.message.type : effect.type;
}

/** `its AppendEntriesRequest`, or `its persist effect`. */
export function describeEffect(effect: Effect): string {
  if (effect.type === 'send' && effect.message.type === 'Custom')
    return `its ${effect.message.name}`;
  return `its ${kindOfEffect(effect)}${effect.type === 'send' ? '' : ' effect'}`;
}
