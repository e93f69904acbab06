/**
 * The state of a view of a run: the events that it shows, the event that the user looks at, and the scroll position.
 * The lanes, the ring and the tables all draw from it, and keys and buttons change it.
 *
 * A moment is an event with links to its causes. A fold is a stretch of repeated events, which takes a single column
 * until the user opens it.
 */
import { batch, computed, effect, type ReadonlySignal, signal } from '@preact/signals';
import { describeUntimed } from '../../run/report/story.ts';
import type { Fold } from './folds.ts';
import { filling, type Layout, layoutOf, xOf } from './layout.ts';
import { countWhile, type Picture, type RunMoment } from './picture.ts';

/** The events of a picture that are shown. */
export interface ShownRun {
  readonly picture: Picture;
  readonly moments: readonly RunMoment[];
  /** Stretches of `moments` that are closed at first. */
  readonly folds?: readonly Fold[];
  /** The event at which the view opens, and why. By default, it opens at the last one. */
  readonly opening?: { readonly moment: RunMoment; readonly text: string };
}

/** The distance in pixels between the current event and the edges of the visible part. */
const EDGE = 120;

export class RunView {
  /** The visible width in pixels. */
  readonly room = signal(900);
  /** The left edge of the visible part in pixels. It follows the current event. */
  readonly left = signal(0);
  /** The run as it is on the screen: a closed fold is only its last event, and an open one is not among the folds. */
  readonly selection: ReadonlySignal<ShownRun>;
  readonly layout: ReadonlySignal<Layout>;
  /** The event that the user looks at. */
  readonly current: ReadonlySignal<RunMoment | null>;
  /** The virtual time of this event in milliseconds. */
  readonly now = computed(() => this.current.value?.event.at ?? 0);
  /** The event that the user has selected; `null` until they select one. */
  readonly #chosen = signal<RunMoment | null>(null);
  /** The run with all its events, including those in closed folds. */
  readonly #unfolded: ReadonlySignal<ShownRun>;
  readonly #opened = signal<readonly Fold[]>([]);

  constructor(run: ReadonlySignal<ShownRun>) {
    this.#unfolded = run;
    const selection = computed(() => folded(run.value, this.#opened.value));
    this.selection = selection;
    const narrowest = computed(() => {
      const { picture, moments, folds } = selection.value;
      return layoutOf(picture, moments, folds);
    });
    this.layout = computed(() => filling(narrowest.value, this.room.value));
    // Defaults to the last event, which is where a failed run breaks its rule.
    this.current = computed(() => {
      const { moments, opening } = selection.value;
      const chosen = this.#chosen.value;
      if (chosen !== null && placeOf(chosen, moments) >= 0) return chosen;
      return opening?.moment ?? moments.at(-1) ?? null;
    });
    effect(() => {
      if (this.current.value !== null)
        this.#follow(xOf(this.layout.value, this.current.value.event.n));
    });
  }

  /**
   * Scrolls position `x` into view. If it is nearly in view, this scrolls as little as possible. Otherwise it jumps.
   */
  #follow(x: number): void {
    const room = this.room.value;
    const leftMax = Math.max(0, this.layout.value.width - room);
    const left = Math.min(this.left.peek(), leftMax);
    const [first, last] = [left + EDGE, left + room - EDGE];
    // The distance of `x` from the range `first` to `last`: negative to its left, and 0 within it.
    const overshoot = Math.min(0, x - first) + Math.max(0, x - last);
    // A jump leaves most of the room to earlier events. At the opening event, the later ones matter as much.
    const isOpening = this.#chosen.peek() === null && this.selection.peek().opening !== undefined;
    const jump = x - room * (isOpening ? 0.4 : 0.75);
    const isNear = Math.abs(overshoot) < room / 4;
    const wanted = Math.round(isNear && !isOpening ? left + overshoot : jump);
    this.left.value = Math.max(0, Math.min(wanted, leftMax));
  }

  /** The index of the current event among those shown. */
  get place(): number {
    const { value } = this.current;
    return value === null ? -1 : placeOf(value, this.selection.value.moments);
  }

  /** Makes an event the current one. */
  show(moment: RunMoment | null | undefined): void {
    if (moment !== null && moment !== undefined) this.#chosen.value = moment;
  }

  /** Shows event `n`, or the last one before it that the view has. */
  showEvent(n: number): void {
    const { moments } = this.#unfolded.value;
    this.#reveal(moments[countWhile(moments, ({ event }) => event.n <= n) - 1] ?? moments[0]);
  }

  /** The fold, open or closed, that contains the current event. */
  get fold(): Fold | undefined {
    return this.#foldOf(this.current.value);
  }

  isClosed(fold: Fold): boolean {
    return !this.#opened.value.includes(fold);
  }

  /** Opens a fold and shows its first event, or closes it. */
  toggle(fold: Fold): void {
    const isClosed = this.isClosed(fold);
    batch(() => {
      const others = this.#opened.value.filter((one) => one !== fold);
      this.#opened.value = isClosed ? [...others, fold] : others;
      this.show(fold.moments.at(isClosed ? 0 : -1));
    });
  }

  #foldOf(moment: RunMoment | null | undefined): Fold | undefined {
    if (moment === null || moment === undefined) return undefined;
    return this.#unfolded.value.folds?.find(({ moments }) => placeOf(moment, moments) >= 0);
  }

  /** Shows an event, and opens its fold. */
  #reveal(moment: RunMoment | null | undefined): void {
    const fold = this.#foldOf(moment);
    batch(() => {
      if (fold !== undefined && this.isClosed(fold)) this.toggle(fold);
      this.show(moment);
    });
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
    const { moments } = this.#unfolded.value;
    let cause = this.current.value;
    // Skips the causes that this view leaves out.
    do cause = cause?.sender ?? cause?.previous ?? null;
    while (cause !== null && !moments.includes(cause));
    this.#reveal(cause);
  }

  /** Moves to the next event whose description contains `text`. The search wraps around at the end. */
  find(text: string): boolean {
    const { moments } = this.#unfolded.value;
    const { value: current } = this.current;
    const place = current === null ? -1 : placeOf(current, moments);
    const wanted = text.toLowerCase();
    const found = [...moments.slice(place + 1), ...moments.slice(0, place + 1)].find(({ event }) =>
      describeUntimed(event).join(' ').toLowerCase().includes(wanted),
    );
    this.#reveal(found);
    return found !== undefined;
  }
}

/** Hides the events of the closed folds, except the last event of each. */
function folded(run: ShownRun, opened: readonly Fold[]): ShownRun {
  if (run.folds === undefined) return run;
  const folds = run.folds.filter((fold) => !opened.includes(fold));
  const hidden = new Set(folds.flatMap(({ moments }) => moments.slice(0, -1)));
  return { ...run, folds, moments: run.moments.filter((moment) => !hidden.has(moment)) };
}

/** The index of a moment in a list sorted by event number; -1 if it is not there. */
function placeOf(moment: RunMoment, moments: readonly RunMoment[]): number {
  const place = countWhile(moments, ({ event }) => event.n < moment.event.n);
  return moments[place] === moment ? place : -1;
}
