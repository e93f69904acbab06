/**
 * If two logs have an entry in common, they are equal up to that entry.
 *
 * Paper §5.3, Figure 3. The consistency check relies on this: it compares one entry and concludes that the logs are
 * equal up to there.
 */
import type { AppendEntriesRequest, LogEntry, ServerId } from '../../../skeleton/contract/index.ts';
import { entryAt, lastIndex, termAt, unknownTerm } from '../../trace/log.ts';
import { nameOf } from '../../trace/server-name.ts';
import { sameEntry, showEntry } from '../entry.ts';
import { needs } from '../event-mask.ts';
import type { Fault, Property } from '../property.ts';
import { firstChange } from '../servers.ts';

/** The first log or message that had an entry with this index and term. */
interface Sighting {
  readonly entry: LogEntry;
  readonly server: ServerId;
  /** The number of the event. */
  readonly since: number;
  /** The term of the previous entry. It is unknown at first if a snapshot replaced that entry. */
  previousTerm: number;
  /** The sighting of another term at the same index. */
  readonly next: Sighting | undefined;
}

/** One entry in a log or in a message. */
interface SeenEntry {
  /** The number of the event. */
  readonly n: number;
  readonly server: ServerId;
  readonly index: number;
  readonly entry: LogEntry;
  readonly previousTerm: number;
  /** True in a message, false in a log. */
  readonly sent: boolean;
}

/**
 * Compares all logs of the run and all entries that leaders send. It is enough to check that equal entries follow
 * entries of equal terms: by induction all earlier entries are equal too.
 */
export const logMatching: Property = {
  id: 'log-matching',
  sentence:
    'If two logs contain an entry with the same index and term, then the logs are identical in all entries up through that index.',
  paper: '§5.3, Figure 3',
  caps: true,
  reason:
    'The consistency check compares only one index and term. It misses this difference, so the servers apply different commands.',
  needs: needs.log | needs.sendEntries | needs.puppet,
  watch() {
    /** For each index, a linked list with one sighting for each term. */
    const byIndex: (Sighting | undefined)[] = [];

    /** Records the first entry of each index and term, and compares every later one with it. */
    function see(place: SeenEntry): Fault | null {
      const { n, index, entry, server, previousTerm } = place;
      const first = byIndex[index];
      let known = first;
      while (known !== undefined && known.entry.term !== entry.term) known = known.next;
      if (known === undefined) {
        byIndex[index] = { entry, server, since: n, previousTerm, next: first };
        return null;
      }
      return differs(known, place);
    }

    function seeMessage(n: number, message: AppendEntriesRequest): Fault | null {
      const { entries, prevLogIndex, from } = message;
      let previousTerm = message.prevLogTerm;
      for (let at = 0; at < entries.length; at += 1) {
        const entry = entries[at];
        if (entry === undefined) continue;
        const index = prevLogIndex + 1 + at;
        const known = byIndex[index];
        const isAlreadyChecked = known?.entry === entry && known.previousTerm === previousTerm;
        if (!isAlreadyChecked) {
          const wrong = see({ n, server: from, index, entry, previousTerm, sent: true });
          if (wrong !== null) return wrong;
        }
        previousTerm = entry.term;
      }
      return null;
    }

    return (event) => {
      if (event.kind === 'puppet') {
        // A puppet is not judged. Its entries are only recorded, for comparison with later ones.
        const { message, direction } = event;
        if (direction === 'says' && message.type === 'AppendEntriesRequest')
          seeMessage(event.n, message);
        return null;
      }
      if (event.kind !== 'step') return null;
      const { n, state, server, effects } = event;

      // The new entries of the log, unless a crash has lost them.
      if (event.changedFrom !== null && !event.crashed) {
        const end = lastIndex(state);
        for (let index = firstChange(event); index <= end; index += 1) {
          const entry = entryAt(state, index);
          if (entry === undefined) continue;
          const wrong = see({
            n,
            server,
            index,
            entry,
            previousTerm: termAt(state, index - 1),
            sent: false,
          });
          if (wrong !== null) return wrong;
        }
      }

      // The entries that the step has sent.
      for (let at = 0; at < effects.length; at += 1) {
        const effect = effects[at];
        if (effect?.type !== 'send' || effect.message.type !== 'AppendEntriesRequest') continue;
        if (effect.message.entries.length === 0) continue;
        const wrong = seeMessage(n, effect.message);
        if (wrong !== null) return wrong;
      }
      return null;
    };
  },
};

/** Finds a difference between two entries of the same index and term: in the payload, or in the preceding term. */
function differs(known: Sighting, place: SeenEntry): Fault | null {
  const { server, index, entry, previousTerm, sent } = place;
  const seen = (text: string) =>
    `${nameOf(server)} ${sent ? `sent ${text} for` : `has ${text} at`} index ${index}`;
  const { since } = known;
  if (!sameEntry(known.entry, entry)) {
    const text = `${seen(showEntry(entry))}, but ${nameOf(known.server)} had ${showEntry(known.entry)} there`;
    return { text, since };
  }
  // If a snapshot hid the preceding term from the first sighting, this one fills it in.
  if (known.previousTerm === unknownTerm) known.previousTerm = previousTerm;
  if (previousTerm === unknownTerm || previousTerm === known.previousTerm) return null;
  const text =
    `${seen(showEntry(entry))} after an entry of term ${previousTerm}, but ${nameOf(known.server)} had it after an entry of term ` +
    `${known.previousTerm}`;
  return { text, since };
}
