/**
 * The writes of a slow disk (lab 2H).
 *
 * A handler's `persist` only begins a write. The simulator replaces it with a notice: a `Stored` message to the same
 * server, which arrives when the write is done. The step that gets the notice begins with the real `persist`. So in a
 * trace, `persist` still means "is on the disk now", and a write in flight is a message in flight.
 */
import type { Stored } from '../../skeleton/contract/disk.ts';
import type { Effect, PersistentState, ServerId } from '../../skeleton/contract/index.ts';
import { isStored, noticeIn } from '../trace/disks.ts';
import type { Input } from '../trace/event.ts';
import { BadStep, handlerOf } from './fault.ts';
import { freezeJson } from './json.ts';
import type { Letter, Network } from './network.ts';

/** The writes since one start of a server. */
export class DiskWrites {
  /** The time at which the disk is free again, in microseconds. */
  busyUntil = 0;
  readonly #id: ServerId;
  /** The number of this start of the server, from 1. */
  readonly #start: number;
  /** The states whose writes are in flight, oldest first. */
  readonly #pending: PersistentState[] = [];
  /** The number of finished writes. */
  #done = 0;
  /** The notice of the last write that has begun. */
  #last: Letter | null = null;

  constructor(id: ServerId, start: number) {
    this.#id = id;
    this.#start = start;
  }

  /** The notice of the last write, if that write is in flight. */
  get awaited(): Letter | null {
    return this.#pending.length === 0 ? null : this.#last;
  }

  /**
   * Returns the time at which a write is done, or `null` if a scenario holds its notice back. A write takes the delay of
   * the link from its server to itself, and no weather or filter loses it.
   */
  begin(notice: Letter, network: Network, now: number): number | null {
    this.#last = notice;
    if (network.holds(notice)) return null;
    this.busyUntil = Math.max(now, this.busyUntil) + network.usualDelay(notice.from, notice.to);
    return this.busyUntil;
  }

  /** True for the notice of a write that a crash has lost. */
  isStale(input: Input): boolean {
    const notice = noticeIn(input);
    return notice !== null && notice.start !== this.#start;
  }

  /**
   * Translates a handler's effects into those that the machine carries out. If the input is a notice, they begin with
   * the `persist` of the newest write that it finishes. Each `persist` of the handler becomes the sending of a notice.
   */
  carriedOut(input: Input, effects: readonly Effect[]): readonly Effect[] {
    // A notice finishes all writes up to its number. For any other input, the count is not above 0, and none finishes.
    const doneUpTo = noticeIn(input)?.write ?? 0;
    const finished = this.#pending.splice(0, doneUpTo - this.#done);
    this.#done += finished.length;
    const newest = finished.slice(-1).map((state): Effect => ({ type: 'persist', state }));
    return [...newest, ...effects.map((effect) => this.#replacePersist(effect, input))];
  }

  #replacePersist(effect: Effect, input: Input): Effect {
    if (effect.type === 'send' && isStored(effect.message))
      throw new BadStep(this.#id, handlerOf(input), 'sent Stored, which only its disk may send');
    if (effect.type !== 'persist') return effect;
    this.#pending.push(effect.state);
    const body = { start: this.#start, write: this.#done + this.#pending.length };
    const [from, to] = [this.#id, this.#id];
    const message: Stored = { type: 'Custom', from, to, term: 0, name: 'Stored', body };
    freezeJson(message);
    return { type: 'send', message };
  }
}
