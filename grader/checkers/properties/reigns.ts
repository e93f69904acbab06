/** The terms that each server has led. Its requests of such a term may leave late, as if the network had delayed them. */
import type { ServerState } from '../../../skeleton/contract/index.ts';
import type { StepEvent } from '../../trace/event.ts';
import { perServer } from '../servers.ts';

export interface Reigns {
  /** Must see every step that changes a role. */
  see(event: StepEvent): void;
  /** The last state in which the server of a step led a term, if it has stepped down since. */
  endOf(event: StepEvent, term: number): ServerState | undefined;
}

export function watchReigns(): Reigns {
  const endsOf = perServer(() => new Map<number, ServerState>());
  return {
    see({ server, before, state }) {
      if (before?.role === 'leader' && state.role !== 'leader')
        endsOf(server).set(before.currentTerm, before);
    },
    endOf: ({ server }, term) => endsOf(server).get(term),
  };
}
