/**
 * Keeps the messages that servers have sent, so that a step of a schedule can deliver or lose one of them.
 *
 * A schedule names a message by its origin, such as "the RequestVoteRequest that s1 sent to s2 in step 4". Unlike the
 * content, the origin stays the same if other steps are left out.
 */
import type { Message } from '../../skeleton/contract/index.ts';
import type { Letter } from '../sim/network.ts';
import type { MessageOrigin } from './schedule.ts';

/** A message and where it came from. */
export interface SentMessage extends Letter {
  readonly origin: MessageOrigin;
}

/**
 * Adds the origins to the messages that one step sent, in order.
 *
 * @param sentIn - The id of that step.
 */
export function withOrigins<Sent extends { readonly message: Message }>(
  sentIn: number,
  all: readonly Sent[],
): readonly (Sent & { readonly origin: MessageOrigin })[] {
  return all.map((sent, place) => {
    const { type, from, to } = sent.message;
    // One step can send several messages of one type on one link. `nth` tells them apart.
    let nth = 1;
    for (let at = 0; at < place; at++) {
      const other = all[at]?.message;
      if (other?.to === to && other.type === type && other.from === from) nth++;
    }
    const origin = nth === 1 ? { sentIn, type, from, to } : { sentIn, type, from, to, nth };
    return Object.assign({ origin }, sent);
  });
}

/** Messages that can arrive. */
export class InFlight {
  /** By the step that sent them. */
  readonly #messages = new Map<number, SentMessage[]>();
  /** The messages that have arrived. They can arrive again. */
  readonly #arrived = new Set<SentMessage>();

  /** All messages, in the order in which they were sent. */
  get all(): readonly SentMessage[] {
    return [...this.#messages.values()].flat();
  }

  /** The messages that have not arrived yet. */
  get waiting(): readonly SentMessage[] {
    return this.all.filter((sent) => !this.#arrived.has(sent));
  }

  /** Adds the messages of one step. */
  add(sent: readonly SentMessage[]): void {
    const sentIn = sent[0]?.origin.sentIn;
    if (sentIn === undefined) return;
    const earlier = this.#messages.get(sentIn);
    this.#messages.set(sentIn, earlier === undefined ? [...sent] : earlier.concat(sent));
  }

  find({ sentIn, type, from, to, nth = 1 }: MessageOrigin): SentMessage | undefined {
    return this.#messages.get(sentIn)?.findLast(({ origin: one }) => {
      return one.to === to && one.from === from && one.type === type && (one.nth ?? 1) === nth;
    });
  }

  /**
   * Returns the newest message of a type from one server to another.
   *
   * @param hasArrived - True to choose among the messages that have arrived. By default, it chooses among the others.
   */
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
    const lost = this.find(origin);
    const others = this.#messages.get(origin.sentIn)?.filter((sent) => sent !== lost);
    if (others !== undefined) this.#messages.set(origin.sentIn, others);
  }
}

/** A unique key for an origin. */
export function keyOf({ sentIn, type, from, to, nth = 1 }: MessageOrigin): string {
  return `${sentIn} ${type} ${nth} ${from} ${to}`;
}
