/**
 * The rows of the decision table: the kinds of situation that one server can be in.
 *
 * They use the fields of the contract that the rules judge, and the responses that the server has got. So they also fit
 * a Raft that counts votes and acknowledgements in fields of its own.
 */
import type { ServerId, ServerState } from '../../../skeleton/contract/index.ts';
import type { Input } from '../../trace/event.ts';
import { lastIndex, lastTerm, snapshotIndex } from '../../trace/log.ts';
import type { Feature } from '../lab.ts';

/** The server that runs the submission. */
export const SERVER: ServerId = 's1';

export interface ServerSituation {
  readonly state: ServerState;
  /** The state need not show its past, but may keep fields from it. */
  readonly past: 'restarted' | 'led' | null;
  /** The votes and the acknowledgements that it has got in its term. */
  readonly votes: readonly ServerId[];
  readonly acks: Readonly<Record<ServerId, number>>;
}

export function firstSituation(state: ServerState): ServerSituation {
  return { state, past: null, votes: [], acks: {} };
}

export function situationAfter(
  before: ServerSituation,
  input: Input,
  state: ServerState,
): ServerSituation {
  if (input.type === 'restart') return { ...firstSituation(state), past: 'restarted' };
  const isSameTerm = state.currentTerm === before.state.currentTerm;
  const next = {
    ...(isSameTerm ? before : firstSituation(state)),
    state,
    past: pastOf(before, state),
  };
  const m = input.type === 'deliver' ? input.message : null;
  if (m?.term !== state.currentTerm) return next;
  const { votes, acks } = next;
  if ('voteGranted' in m && m.voteGranted && !votes.includes(m.from))
    return { ...next, votes: [...votes, m.from] };
  const isNews = 'matchIndex' in m && m.matchIndex > (acks[m.from] ?? 0);
  return isNews ? { ...next, acks: { ...acks, [m.from]: m.matchIndex } } : next;
}

/** A term as leader leaves few traces unless an entry was acknowledged. Then it counts only while the log is empty. */
function pastOf(
  { state, past, acks }: ServerSituation,
  after: ServerState,
): ServerSituation['past'] {
  if (past === 'led') return lastIndex(state) === 0 && lastIndex(after) > 0 ? null : past;
  const hasTraces = lastIndex(after) === 0 || Object.keys(acks).length > 0;
  return state.role === 'leader' && after.role !== 'leader' && hasTraces ? 'led' : null;
}

/**
 * The aspects of a situation, as the sender of an input sees them: votes or acknowledgements, the log, and the past.
 *
 * Lab 2B tells all of them apart. Lab 2C needs less detail in the log, and lab 2D less in the others.
 */
export function aspectsOf(
  situation: ServerSituation,
  features: readonly Feature[],
  sender?: ServerId,
): readonly string[] {
  const { state, past } = situation;
  const { role, commitIndex } = state;
  const [base, last] = [snapshotIndex(state), lastIndex(state)];
  const isOfTerm = last > 0 && lastTerm(state) === state.currentTerm;
  const log = `log ${base > 0} ${commitIndex > base} ${last > commitIndex} ${isOfTerm}`;
  const support = supportOf(situation, sender);
  let aspects = [support, log, past];
  if (features.includes('snapshots')) aspects = [role === 'follower' ? '' : support, log];
  else if (features.includes('crashes'))
    aspects = [support, `log ${last > commitIndex}`, past === 'restarted' ? past : null];
  return aspects.map((aspect) => `${role} ${aspect}`);
}

function supportOf({ state, votes, acks }: ServerSituation, sender?: ServerId): string {
  const who = (one: ServerId | null): string => {
    if (one === null) return 'nobody';
    return one === SERVER ? 'itself' : `${one === sender ? 'sender' : 'peer'}`;
  };
  if (state.role === 'follower')
    return `voted ${who(state.votedFor)} follows ${who(state.leaderId)}`;
  if (state.role === 'candidate') return `votes ${votes.map(who)}`;
  const ahead = Object.keys(acks).filter((one) => (acks[one] ?? 0) > state.commitIndex);
  return `ahead ${[...new Set(ahead.map(who))].sort()}`;
}
