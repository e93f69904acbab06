/** The acknowledgements that reached each leader: the `matchIndex` that it should have. */
import type { ServerId } from '../../../skeleton/contract/index.ts';
import type { StepEvent } from '../../trace/event.ts';
import { perServer } from '../servers.ts';

/** The acknowledgements that reached one server in one term. */
interface Acks {
  term: number;
  readonly matchIndex: Map<ServerId, number>;
}

/** Tracks the acknowledgements that each server received in its current term. */
export interface AckWatcher {
  /** Must see every step. */
  see(event: StepEvent): void;
  /** The other servers among `members` that acknowledged `index` to `leader` in `term`. */
  holders(
    place: { leader: ServerId; term: number; index: number },
    members: readonly ServerId[],
  ): ServerId[];
}

/** Only responses from the same term count: in an older term the same index could hold a different entry. */
export function watchAcks(): AckWatcher {
  const acksOf = perServer<Acks>(() => ({ term: -1, matchIndex: new Map() }));
  return {
    see(event) {
      if (event.input.type !== 'deliver') return;
      const { message } = event.input;
      const acknowledges =
        (message.type === 'AppendEntriesResponse' && message.success) ||
        message.type === 'InstallSnapshotResponse';
      if (!acknowledges || message.term !== event.state.currentTerm) return;
      const acks = acksOf(event.server);
      if (acks.term !== message.term) {
        acks.term = message.term;
        acks.matchIndex.clear();
      }
      if (message.matchIndex > (acks.matchIndex.get(message.from) ?? 0)) {
        acks.matchIndex.set(message.from, message.matchIndex);
      }
    },
    holders({ leader, term, index }, members) {
      const acks = acksOf(leader);
      if (acks.term !== term) return [];
      return members.filter((id) => id !== leader && (acks.matchIndex.get(id) ?? 0) >= index);
    },
  };
}
