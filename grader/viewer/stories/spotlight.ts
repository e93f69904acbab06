/** The messages that a scene's text is about. Readers see mostly the end of a scene, so its picture has exactly these. */
import type { Message } from '../../../skeleton/contract/index.ts';
import type { Picture } from '../drawing/picture.ts';
import { type Journey, journeysBetween } from '../ring/journeys.ts';

export type Spotlight = Pick<Message, 'type'> & Partial<Pick<Message, 'from' | 'to'>>;

export const VOTE_REQUESTS: Spotlight = { type: 'RequestVoteRequest' };
export const VOTE_REPLIES: Spotlight = { type: 'RequestVoteResponse' };
export const APPENDS: Spotlight = { type: 'AppendEntriesRequest' };
export const APPEND_REPLIES: Spotlight = { type: 'AppendEntriesResponse' };

interface LitScene {
  /** The number of events up to the end of the scene. */
  readonly events: number;
  readonly about?: Spotlight;
}

/**
 * Returns the newest message on each route among those that arrive in a scene. If none arrives, it chooses among those
 * that are sent. A scene without steps continues the one before it.
 */
export function spotlitIn(
  picture: Picture,
  scenes: readonly LitScene[],
  { events, about }: LitScene,
): readonly Journey[] {
  if (about === undefined) return [];
  const since = scenes.findLast((scene) => scene.events < events)?.events ?? 0;
  const matches = journeysBetween(picture, since + 1, events).filter(
    ({ message: { type, from, to } }) =>
      type === about.type && from === (about.from ?? from) && to === (about.to ?? to),
  );
  const arrived = matches.filter(({ end }) => end?.kind === 'step');
  const chosen = arrived.length > 0 ? arrived : matches.filter(({ sentAt }) => sentAt > since);
  const byRoute = new Map(chosen.map((one) => [`${one.message.from} ${one.message.to}`, one]));
  return [...byRoute.values()];
}
