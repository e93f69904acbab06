/**
 * The meaning of "success" in the response to an AppendEntriesRequest.
 *
 * Paper §5.3, Figure 2 "AppendEntries RPC, receiver 1–2". A follower lacks the entry at prevLogIndex and replies
 * success to a heartbeat all the same. The leader now believes that the logs match, and the follower commits entries it
 * never got.
 */
import type {
  AppendEntriesRequest,
  AppendEntriesResponse,
} from '../../../skeleton/contract/index.ts';
import type { StepEvent } from '../../trace/event.ts';
import { entryAt, matches, snapshotIndex, termAt } from '../../trace/log.ts';
import { nameOf } from '../../trace/server-name.ts';
import { sameEntry, showEntry, showTerm } from '../entry.ts';
import { needs } from '../event-mask.ts';
import { type HarmlessFault, harmless, type Property } from '../property.ts';

/**
 * Judges only responses that are sent in the step in which the request arrives.
 *
 * A false success is harmless if its `matchIndex` ends before the first entry that the server lacks. The leader counts
 * only up to `matchIndex`, and sends the rest again.
 *
 * A submission may do that on purpose, if its own leader expects it. So the harmless case is reported only if the
 * request comes from a puppet, which is a server that the scenario plays.
 */
export const appendConsistency: Property = {
  id: 'append-consistency',
  sentence:
    'A server replies success to an AppendEntriesRequest only if the request is not from an older term, the log matches at prevLogIndex, and the server stored all entries.',
  paper: '§5.3, Figure 2 "AppendEntries RPC, receiver 1–2"',
  caps: true,
  reason:
    'The leader counts entries that this server lacks. It commits them without a majority, and a later leader can lack them.',
  harmless: {
    id: 'handles-whole-request',
    sentence:
      'A server that replies success has checked the term and prevLogIndex, and stored all entries of the request, even if it acknowledges fewer.',
    paper: 'Figure 2 "AppendEntries RPC, receiver 1–4"',
    caps: false,
    reason:
      'Figure 2 demands that a follower handles the whole request, even if it begins below commitIndex. It loses data together with a leader that ignores the matchIndex of the reply.',
  },
  needs: needs.sendAppended,
  watch:
    ({ puppets }) =>
    (event) => {
      if (event.kind !== 'step' || event.input.type !== 'deliver') return null;
      const request = event.input.message;
      if (request.type !== 'AppendEntriesRequest') return null;
      const { effects } = event;
      for (let at = 0; at < effects.length; at += 1) {
        const effect = effects[at];
        if (effect?.type !== 'send' || effect.message.type !== 'AppendEntriesResponse') continue;
        if (effect.message.success && effect.message.to === request.from) {
          const fault = falseSuccess(event, request, effect.message);
          const isUnsafe = typeof fault === 'string';
          return isUnsafe || puppets.includes(request.from) ? fault : null;
        }
      }
      return null;
    },
};

/** Finds a success although the request is of an older term, the log does not match, or an entry is not stored. */
function falseSuccess(
  event: StepEvent,
  request: AppendEntriesRequest,
  { matchIndex, term: replyTerm }: AppendEntriesResponse,
): string | HarmlessFault | null {
  const { server, state, before } = event;
  const { prevLogIndex, prevLogTerm, entries, term } = request;
  if (before !== null && term < before.currentTerm) {
    const text = `${nameOf(server)} replied success to a request of term ${term}, but its own term is ${before.currentTerm}`;
    const obeys = state.role !== before.role || state.leaderId !== before.leaderId;
    // A newer term in the reply deposes the old leader before it counts anything. `honest-acks` judges the index.
    const countsNothing = matchIndex === 0 || replyTerm > term;
    return !obeys && countsNothing ? harmless(text) : text;
  }
  if (!matches(state, prevLogIndex, prevLogTerm)) {
    const text =
      `${nameOf(server)} replied success in term ${term}, but its log does not match at prevLogIndex ${prevLogIndex}. ` +
      `Request: term ${prevLogTerm}. Log: ${showTerm(termAt(state, prevLogIndex))}.`;
    return matchIndex < prevLogIndex ? harmless(text) : text;
  }
  // The loop skips the entries that the server's snapshot covers.
  const base = snapshotIndex(state);
  for (let at = Math.max(0, base - prevLogIndex); at < entries.length; at += 1) {
    const sent = entries[at];
    const index = prevLogIndex + 1 + at;
    const entry = entryAt(state, index);
    if (sent === undefined || (entry !== undefined && sameEntry(entry, sent))) continue;
    const text =
      `${nameOf(server)} replied success in term ${term}, but it did not store the entry at index ${index}. ` +
      `Request: ${showEntry(sent)}. Log: ${showEntry(entry)}.`;
    return matchIndex < index ? harmless(text) : text;
  }
  return null;
}
