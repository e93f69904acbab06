/**
 * Values that never decrease.
 *
 * Paper §5.1, Figure 2 "State". A server that goes back from term 5 to term 3 can vote in terms 4 and 5 again.
 */

import type { Effect } from '../../../skeleton/contract/index.ts';
import type { StepEvent } from '../../trace/event.ts';
import { nameOf } from '../../trace/server-name.ts';
import { needs } from '../event-mask.ts';
import { HARMLESS } from '../harmless.ts';
import { type Fault, harmless, type Property } from '../property.ts';
import { perServer } from '../servers.ts';

/** Compares each state with the one before it. After a restart, the term must be at least the one on disk. */
export const monotonic: Property = {
  id: 'monotonic',
  sentence:
    'A term never decreases, and a vote stays for its whole term. While a server runs, its commitIndex and lastApplied never decrease.',
  paper: '§5.1, Figure 2 "State"',
  caps: true,
  harmless: {
    id: 'commit-index-stays',
    sentence: 'While a server runs, its commitIndex never decreases.',
    paper: 'Figure 2 "State"',
    ...HARMLESS.misleads,
  },
  needs: needs.restart | needs.term | needs.votedFor | needs.commit | needs.applied | needs.persist,
  watch() {
    /** The term on each disk, and the event that persisted it first. */
    const diskOf = perServer(() => ({ term: 0, since: 0 }));

    return (event) => {
      if (event.kind !== 'step') return null;
      const { before, state, server, effects } = event;
      let wrong: Fault | null = null;
      if (before === null) {
        const { term, since } = diskOf(server);
        if (state.currentTerm < term) {
          const text = `${nameOf(server)} restarted with term ${state.currentTerm}, but its disk has term ${term}`;
          wrong = { text, since };
        }
      } else if (
        state.currentTerm < before.currentTerm ||
        state.commitIndex < before.commitIndex ||
        state.lastApplied < before.lastApplied ||
        (state.votedFor === null && before.votedFor !== null)
      ) {
        wrong = wentBack(event);
      }
      const term = persistedTerm(effects);
      if (term === null) return wrong;
      const disk = diskOf(server);
      if (term !== disk.term) disk.since = event.n;
      disk.term = term;
      return wrong;
    };
  },
};

function wentBack({ before, state, server }: StepEvent): Fault | null {
  if (before === null) return null;
  const name = nameOf(server);
  const term = state.currentTerm;
  if (term < before.currentTerm) {
    return `${name} went back from term ${before.currentTerm} to term ${term}`;
  }
  const decreased = (field: 'commitIndex' | 'lastApplied'): string | null =>
    state[field] < before[field]
      ? `${name} decreased its ${field} from ${before[field]} to ${state[field]} in term ${term}`
      : null;
  const commit = decreased('commitIndex');
  const applied = decreased('lastApplied');
  if (applied !== null) return commit ?? applied;
  if (term === before.currentTerm && before.votedFor !== null && state.votedFor === null) {
    return `${name} cleared its vote for ${nameOf(before.votedFor)} in term ${term}`;
  }
  return commit === null ? null : harmless(commit);
}

function persistedTerm(effects: readonly Effect[]): number | null {
  for (let at = effects.length - 1; at >= 0; at -= 1) {
    const effect = effects[at];
    if (effect?.type === 'persist') return effect.state.currentTerm;
  }
  return null;
}
