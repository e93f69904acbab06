/** The events on the screen, and the one that the user looks at. */
import { computed, effect, type ReadonlySignal, signal } from '@preact/signals';
import { describeUntimed } from '../../report/story.ts';
import { filling, type Layout, layoutOf, xOf } from './layout.ts';
import { countWhile, type Picture, type RunMoment } from './picture.ts';

/** The events of a picture that are shown. */
export interface ShownRun {
  readonly picture: Picture;
  readonly moments: readonly RunMoment[];
}

/** The distance in pixels between the current event and the edges of the visible part. */
const EDGE = 120;

export class RunView {
  /** The visible width in pixels. */
  readonly room = signal(900);
  /** The left edge of the visible part in pixels. It follows the current event. */
  readonly left = signal(0);
  readonly selection: ReadonlySignal<ShownRun>;
  readonly layout: ReadonlySignal<Layout>;
  /** The event that the user looks at. */
  readonly current: ReadonlySignal<RunMoment | null>;
  /** The virtual time of this event in milliseconds. */
  readonly now = computed(() => this.current.value?.event.at ?? 0);
  readonly #chosen = signal<RunMoment | null>(null);

  constructor(selection: ReadonlySignal<ShownRun>) {
    this.selection = selection;
    const narrowest = computed(() => layoutOf(selection.value.picture, selection.value.moments));
    this.layout = computed(() => filling(narrowest.value, this.room.value));
    // Defaults to the last event, which is where a failed run breaks its rule.
    this.current = computed(() => {
      const { moments } = selection.value;
      const chosen = this.#chosen.value;
      return chosen !== null && placeOf(chosen, moments) >= 0 ? chosen : (moments.at(-1) ?? null);
    });
    effect(() => {
      if (this.current.value !== null)
        this.#follow(xOf(this.layout.value, this.current.value.event.n));
    });
  }

  /** Scrolls position `x` into view. */
  #follow(x: number): void {
    const room = this.room.value;
    const most = Math.max(0, this.layout.value.width - room);
    const left = Math.min(this.left.peek(), most);
    const [first, last] = [left + EDGE, left + room - EDGE];
    const by = Math.min(0, x - first) + Math.max(0, x - last);
    const wanted = Math.round(Math.abs(by) < room / 4 ? left + by : x - room * 0.75);
    this.left.value = Math.max(0, Math.min(wanted, most));
  }

  /** The index of the current event among those shown. */
  get place(): number {
    const { value } = this.current;
    return value === null ? -1 : placeOf(value, this.selection.value.moments);
  }

  show(moment: RunMoment | null | undefined): void {
    if (moment !== null && moment !== undefined) this.#chosen.value = moment;
  }

  /** Shows event `n`, or the last one before it that is on the screen. */
  showEvent(n: number): void {
    const { moments } = this.selection.value;
    this.show(moments[countWhile(moments, ({ event }) => event.n <= n) - 1] ?? moments[0]);
  }

  /** Moves by a number of events, stopping at the first or last one. */
  move(by: number): void {
    const { moments } = this.selection.value;
    this.show(moments[Math.min(Math.max(this.place + by, 0), moments.length - 1)]);
  }

  /** Moves to the next or the previous event of the same server. */
  moveOnServer(by: 1 | -1): void {
    const { moments } = this.selection.value;
    const server = this.current.value?.server;
    const isSame = (one: RunMoment): boolean => one.server === server;
    const { place } = this;
    this.show(
      by > 0 ? moments.slice(place + 1).find(isSame) : moments.slice(0, place).findLast(isSame),
    );
  }

  /** Moves to the event that caused this one: the sender of its message, or else the previous event of its server. */
  moveToCause(): void {
    const { moments } = this.selection.value;
    let cause = this.current.value;
    do cause = cause?.sender ?? cause?.previous ?? null;
    while (cause !== null && !moments.includes(cause));
    this.show(cause);
  }

  /** Moves to the next event whose description contains `text`. The search wraps around at the end. */
  find(text: string): boolean {
    const { moments } = this.selection.value;
    const { place } = this;
    const wanted = text.toLowerCase();
    const found = [...moments.slice(place + 1), ...moments.slice(0, place + 1)].find(({ event }) =>
      describeUntimed(event).join(' ').toLowerCase().includes(wanted),
    );
    this.show(found);
    return found !== undefined;
  }
}

/** The index of a moment in a list sorted by event number; -1 if it is not there. */
function placeOf(moment: RunMoment, moments: readonly RunMoment[]): number {
  const place = countWhile(moments, ({ event }) => event.n < moment.event.n);
  return moments[place] === moment ? place : -1;
}
