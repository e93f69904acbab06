/**
 * Chooses the messages that stay in the picture at the end of a story's scene. If the text says "s2 votes for s1", the
 * reader should see that vote and no other message, even though it has arrived already.
 */
import type { Message } from '../../../skeleton/contract/index.ts';
import type { Picture } from '../drawing/picture.ts';
import { type Journey, journeysBetween } from '../ring/journeys.ts';

/** Selects messages by their type, and optionally by sender and receiver. */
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
 * Returns the messages that match a scene's spotlight, `about`: those that arrive during the scene, or if none does,
 * those that it sends. For each sender and receiver, only the newest is kept. A journey is a message from its sending
 * to its end.
 */
export function spotlitIn(
  picture: Picture,
  scenes: readonly LitScene[],
  { events, about }: LitScene,
): readonly Journey[] {
  if (about === undefined) return [];
  // The number of events before the scene. A scene without steps shares the events of the one before it.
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
