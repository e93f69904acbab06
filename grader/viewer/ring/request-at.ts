/** The newest request of a client, and its answer. */
import type { Json, ServerId } from '../../../skeleton/contract/index.ts';
import type { StepEvent, TraceEvent } from '../../trace/event.ts';
import { countWhile, type Picture } from '../drawing/picture.ts';
import { membersText } from './texts.ts';

export interface RequestAtEvent {
  readonly command: Json;
  readonly server: ServerId;
  readonly asked: TraceEvent;
  /** `unknown`: the server crashed, or applied another entry at that index. The client gets no answer. */
  readonly outcome: 'waiting' | 'done' | 'refused' | 'unknown';
  /** The event that decided the outcome. */
  readonly answered: TraceEvent | null;
}

/** Returns the newest request up to event `n`, or `null` if there is none. */
export function requestAt({ moments }: Picture, n: number): RequestAtEvent | null {
  const count = countWhile(moments, ({ event }) => event.n <= n);
  for (let place = count - 1; place >= 0; place--) {
    const asked = moments[place]?.event;
    if (asked?.kind !== 'step') continue;
    const command = commandOf(asked);
    if (command === undefined) continue;
    const request = { command, server: asked.server, asked };
    // This is the newest request. Its outcome is in its own event, or in a later one of the same server.
    for (const { event, server } of moments.slice(place, count)) {
      const outcome = server === asked.server ? outcomeIn(event, asked) : null;
      if (outcome !== null) return { ...request, outcome, answered: event };
    }
    return { ...request, outcome: 'waiting', answered: null };
  }
  return null;
}

/** The command, or the members that an administrator asks for. */
function commandOf({ input }: StepEvent): Json | undefined {
  if (input.type === 'changeServers') return membersText(input.servers);
  return input.type === 'clientRequest' ? input.command : undefined;
}

/** Returns the outcome that an event of the asked server decides; `null` if the request is still waiting after it. */
function outcomeIn(event: TraceEvent, asked: StepEvent): RequestAtEvent['outcome'] | null {
  if (event.kind !== 'step') return event.kind === 'crash' ? 'unknown' : null;
  const accepted = asked.effects.find((effect) => effect.type === 'accepted');
  if (accepted === undefined) return asked.crashed ? 'unknown' : 'refused';
  for (const effect of event.effects) {
    if (effect.type !== 'apply' || effect.index !== accepted.index) continue;
    return effect.entry.term === accepted.term ? 'done' : 'unknown';
  }
  return null;
}
