/** The messages of a run by their origin. */
import type { Message } from '../../skeleton/contract/index.ts';
import type { Letter } from '../sim/network.ts';
import type { MessageOrigin } from './schedule.ts';

/** A message and where it came from. */
export interface SentMessage extends Letter {
  readonly origin: MessageOrigin;
}

/** Adds the origins to the messages that one step sent, in order. */
export function withOrigins<Sent extends { readonly message: Message }>(
  sentIn: number,
  all: readonly Sent[],
): readonly (Sent & { readonly origin: MessageOrigin })[] {
  return all.map((sent, place) => {
    const { type, from, to } = sent.message;
    let nth = 1;
    for (let at = 0; at < place; at++) {
      const other = all[at]?.message;
      if (other?.to === to && other.type === type && other.from === from) nth++;
    }
    return { ...sent, origin: { sentIn, type, from, to, ...(nth === 1 ? {} : { nth }) } };
  });
}

/** Messages that can arrive. */
export class InFlight {
  readonly #messages = new Map<string, SentMessage>();
  /** The messages that have arrived. They can arrive again. */
  readonly #arrived = new Set<SentMessage>();

  /** All messages, in the order in which they were sent. */
  get all(): readonly SentMessage[] {
    return [...this.#messages.values()];
  }

  /** The messages that have not arrived yet. */
  get waiting(): readonly SentMessage[] {
    return this.all.filter((sent) => !this.#arrived.has(sent));
  }

  add(sent: readonly SentMessage[]): void {
    for (const one of sent) this.#messages.set(keyOf(one.origin), one);
  }

  find(origin: MessageOrigin): SentMessage | undefined {
    return this.#messages.get(keyOf(origin));
  }

  /** The newest message of a type between two servers, among those that have arrived or those that have not. */
  newest(
    { type, from, to }: Pick<Message, 'type' | 'from' | 'to'>,
    hasArrived = false,
  ): SentMessage | undefined {
    return this.all.findLast(
      (one) =>
        one.origin.type === type &&
        one.origin.from === from &&
        one.origin.to === to &&
        this.#arrived.has(one) === hasArrived,
    );
  }

  arrive(sent: SentMessage): void {
    this.#arrived.add(sent);
  }

  lose(origin: MessageOrigin): void {
    this.#messages.delete(keyOf(origin));
  }
}

/** A unique key for an origin. */
export function keyOf({ sentIn, type, from, to, nth = 1 }: MessageOrigin): string {
  return `${sentIn} ${type} ${nth} ${from} ${to}`;
}
