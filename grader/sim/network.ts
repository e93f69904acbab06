/**
 * The network between the servers: partitions, filters and weather.
 *
 * `traffic.ts` sends a message through these checks, in this order. Any of them can drop it:
 *
 * 1. Is the link cut? (`isCut`)
 * 2. Does a filter of the scenario drop or hold the message? (`takenOut`)
 * 3. Does the weather lose it? (`copies`, with the probability `loss`)
 * 4. On arrival: has the link been cut since, or is the receiver down? (`cluster.ts`)
 */
import type { Message, ServerId } from '../../skeleton/contract/index.ts';
import type { Link, Weather } from '../trace/event.ts';
import type { Stream } from './random.ts';

/** A message in flight, with the indexes of its sender and receiver in the cluster. */
export interface Letter {
  readonly kind: 'message';
  readonly from: number;
  readonly to: number;
  readonly message: Message;
  /** The number of the event that sent it. */
  readonly sentAt: number;
}

/** No loss and no duplicates. With delays of 1 to 10 ms, messages sometimes overtake each other. */
export const CALM: Weather = {
  loss: 0,
  duplicate: 0,
  delay: [1, 10],
  late: 0,
  lateDelay: [200, 2000],
};

/** A filter that holds messages back until it ends. */
export class Hold {
  readonly which: (message: Message) => boolean;
  readonly letters: Letter[] = [];

  constructor(which: (message: Message) => boolean) {
    this.which = which;
  }

  /** Returns a held message. Removes it from the hold unless `copy` is set. */
  take(message: Message, copy: boolean): Letter {
    const place = this.letters.findIndex((letter) => letter.message === message);
    const letter = this.letters[place];
    if (letter === undefined) throw new Error(`no ${message.type} like this one is held`);
    if (!copy) this.letters.splice(place, 1);
    return letter;
  }
}

export class Network {
  weather: Weather;
  readonly #servers: readonly ServerId[];
  readonly #stream: Stream;
  /** 1 for each direction that is cut, by `#linkNumber`. */
  readonly #cut: Uint8Array;
  /** The links that have weather of their own, by `#linkNumber`. */
  readonly #links = new Map<number, Weather>();
  /** The filters that drop messages. */
  readonly #losers = new Set<(message: Message) => boolean>();
  readonly #holds = new Set<Hold>();

  constructor(servers: readonly ServerId[], weather: Weather, stream: Stream) {
    this.#servers = servers;
    this.weather = weather;
    this.#stream = stream;
    this.#cut = new Uint8Array(servers.length ** 2);
  }

  /** Cuts or restores one direction of a link. Servers are numbered in the order of the cluster. */
  setCut(from: number, to: number, cut: boolean): void {
    if (from !== to) this.#cut[this.#linkNumber(from, to)] = cut ? 1 : 0;
  }

  isCut(from: number, to: number): boolean {
    return this.#cut[this.#linkNumber(from, to)] === 1;
  }

  heal(): void {
    this.#cut.fill(0);
  }

  cutLinks(): readonly Link[] {
    return this.#servers.flatMap((from, place) =>
      this.#servers.filter((_, other) => this.isCut(place, other)).map((to): Link => [from, to]),
    );
  }

  /** Changes the weather of one link, and returns the new weather. */
  setLinkWeather(from: number, to: number, change: Partial<Weather>): Weather {
    const weather = { ...this.#weatherOf(from, to), ...change };
    this.#links.set(this.#linkNumber(from, to), weather);
    return weather;
  }

  hasLinkWeather(from: number, to: number): boolean {
    return this.#links.has(this.#linkNumber(from, to));
  }

  /** Drops all messages that `which` selects, until the returned function is called. */
  lose(which: (message: Message) => boolean): () => void {
    this.#losers.add(which);
    return () => this.#losers.delete(which);
  }

  hold(which: (message: Message) => boolean): Hold {
    const hold = new Hold(which);
    this.#holds.add(hold);
    return hold;
  }

  endHold(hold: Hold): void {
    this.#holds.delete(hold);
  }

  /** Applies the filters of the scenario. Returns `null` if no filter drops or holds the message. */
  takenOut(letter: Letter): 'lost' | 'held' | null {
    if (this.#holds.size === 0 && this.#losers.size === 0) return null;
    for (const which of this.#losers) if (which(letter.message)) return 'lost';
    return this.holds(letter) ? 'held' : null;
  }

  /** Puts a message into the first hold that wants it. Returns false if there is none. */
  holds(letter: Letter): boolean {
    for (const hold of this.#holds) {
      if (!hold.which(letter.message)) continue;
      hold.letters.push(letter);
      return true;
    }
    return false;
  }

  /** Draws the number of copies that arrive: 0 if the message is lost, 2 if it is duplicated. */
  copies(from: number, to: number): 0 | 1 | 2 {
    const weather = this.#weatherOf(from, to);
    if (weather.loss > 0 && this.#stream.chance(weather.loss)) return 0;
    return weather.duplicate > 0 && this.#stream.chance(weather.duplicate) ? 2 : 1;
  }

  /** Draws the delay of one copy, in whole microseconds. */
  delay(from: number, to: number): number {
    const weather = this.#weatherOf(from, to);
    const late = weather.late > 0 && this.#stream.chance(weather.late);
    return this.#within(late ? weather.lateDelay : weather.delay);
  }

  /** Draws a delay that is never a long one. */
  usualDelay(from: number, to: number): number {
    return this.#within(this.#weatherOf(from, to).delay);
  }

  /** Draws a delay from a range in milliseconds, and returns it in whole microseconds. */
  #within([least, most]: Weather['delay']): number {
    return Math.round((least + this.#stream.next() * (most - least)) * 1000);
  }

  #weatherOf(from: number, to: number): Weather {
    if (this.#links.size === 0) return this.weather;
    return this.#links.get(this.#linkNumber(from, to)) ?? this.weather;
  }

  /** Numbers the directions of all links, like the cells of a table with a row for each sender. */
  #linkNumber(from: number, to: number): number {
    return from * this.#servers.length + to;
  }
}
