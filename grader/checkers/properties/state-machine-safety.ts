/**
 * All servers apply the same entries.
 *
 * Paper §5.4.3, Figure 3. This is the purpose of Raft. The other properties exist to guarantee this one.
 */
import type { LogEntry, ServerId } from '../../../skeleton/contract/index.ts';
import { nameOf } from '../../trace/server-name.ts';
import { sameEntry, showEntry } from '../entry.ts';
import { needs } from '../event-mask.ts';
import type { Property } from '../property.ts';

/** The first entry that a server applied at an index. */
interface FirstApply {
  readonly entry: LogEntry;
  readonly server: ServerId;
  /** The number of the event. */
  readonly since: number;
}

/** Compares each entry with the first one that any server applied at that index in the whole run. */
export const stateMachineSafety: Property = {
  id: 'state-machine-safety',
  sentence:
    'If a server has applied a log entry at a given index, no other server will ever apply a different entry for the same index.',
  paper: '§5.4.3, Figure 3',
  caps: true,
  reason:
    'The state machines differ from then on, so the result of a command depends on the server.',
  needs: needs.apply,
  watch() {
    const first: (FirstApply | undefined)[] = [];
    return (event) => {
      if (event.kind !== 'step') return null;
      const { n, effects, server } = event;
      for (let at = 0; at < effects.length; at += 1) {
        const effect = effects[at];
        if (effect?.type !== 'apply') continue;
        const { index, entry } = effect;
        const known = first[index];
        if (known === undefined) first[index] = { entry, server, since: n };
        else if (!sameEntry(known.entry, entry)) {
          const text =
            `${nameOf(server)} applied ${showEntry(entry)} at index ${index}, but ${nameOf(known.server)} applied ` +
            `${showEntry(known.entry)} there`;
          return { text, since: known.since };
        }
      }
      return null;
    };
  },
};
