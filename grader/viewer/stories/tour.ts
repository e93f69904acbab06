/**
 * Plays a recorded story on the screen, like a video. A story has scenes, each with a text and some events of a run.
 * The tour shows the events one by one, slowly enough that the user can read the text.
 */

import { computed, signal } from '@preact/signals';
import type { Schedule } from '../../run/schedule.ts';
import { readRecording } from '../../trace/lines.ts';
import { parseIndex, type ViewFields } from '../address.ts';
import type { AddressedView } from '../addressed-view.ts';
import { prefersStill } from '../drawing/frames.ts';
import { countWhile, type Picture, pictureOf } from '../drawing/picture.ts';
import { RunView } from '../drawing/run-view.ts';
import { journeysBetween } from '../ring/journeys.ts';
import { longestLog } from '../ring/log-columns.ts';
import type { MessageScript } from '../ring/traffic.ts';
import type { PictureKind } from '../ring/view-switch.tsx';
import type { RecordedScene, RecordedStory } from './record.ts';
import { spotlitIn } from './spotlight.ts';

/** The shortest time between two events, in milliseconds. */
const PACE = 750;
/** The time that a user needs to notice a new text. */
const NOTICE_MS = 1_000;
/** The speed of reading: 200 words per minute. */
const MS_PER_CHARACTER = 50;

export class Tour implements AddressedView {
  readonly story: RecordedStory;
  readonly runView: RunView;
  /** True while the tour goes on by itself. */
  readonly isPlaying = signal(!prefersStill());
  readonly pictureKind = signal<PictureKind>('ring');
  /** The length of the longest log in the story. */
  readonly longest: number;
  /** The picture of the whole run, including the events that are not on the screen yet. */
  readonly #whole: Picture;
  /** The number of events on the screen. */
  readonly #shown = signal(0);
  /** The current scene, from 0. */
  readonly place = signal(0);
  readonly scene = computed(() => this.story.scenes[this.place.value] as RecordedScene);
  /** The scene's result, once all its steps have been shown. */
  readonly result = computed(() => {
    const { events, result } = this.scene.value;
    return this.#shown.value < events ? undefined : result;
  });
  /** True at the end of the last scene. */
  readonly isOver = computed(
    () =>
      this.#shown.value >= this.scene.value.events &&
      this.place.value === this.story.scenes.length - 1,
  );
  /** The time between two events of this scene, chosen so that the user has time to read the scene's text. */
  #pace = PACE;
  /** The milliseconds since the last event appeared. */
  #waited = 0;
  /** True if the scene plays to its end, although the tour is paused. `hold` and `present` ask for that. */
  #isFinishing = false;

  constructor(story: RecordedStory) {
    this.story = story;
    const { run, events } = readRecording(story.trace);
    this.#whole = pictureOf({ run, events });
    this.longest = longestLog(this.#whole);
    // Hides the events of quick scenes, which only set up the story.
    const setUpEvents = story.scenes.findLast(({ isQuick }) => isQuick === true)?.events;
    // Without such scenes, it hides only the start of each server.
    const first = setUpEvents ?? run.servers.length;
    this.runView = new RunView(
      computed(() => {
        const picture = pictureOf({ run, events: events.slice(0, this.#shown.value) });
        return { picture, moments: picture.moments.slice(first) };
      }),
    );
    this.#begin(0, { isWhole: true });
  }

  /** The scene and the picture. A paused tour also names its event, unless that is the last one of the scene. */
  fields(): ViewFields {
    const n = this.runView.current.value?.event.n ?? this.#shown.value;
    const isWithinScene = !this.isPlaying.value && n < this.scene.value.events;
    const event = isWithinScene ? `${n}` : undefined;
    return { scene: `${this.place.value + 1}`, event, view: this.pictureKind.value };
  }

  /** Pauses at the place that {@link fields} has described. */
  restore({ scene, event, view }: ViewFields): void {
    const { scenes } = this.story;
    this.pictureKind.value = view === 'lanes' ? 'lanes' : 'ring';
    this.pauseAt(parseIndex(scene, scenes.length) ?? 0);
    const index = parseIndex(event, this.scene.value.events);
    if (index === undefined) return;
    const sceneStart = scenes[this.place.value - 1]?.events ?? Number.POSITIVE_INFINITY;
    if (index >= sceneStart) this.#show(index + 1);
    else this.runView.showEvent(index + 1);
  }

  /** Lets time pass, in milliseconds. The tour pauses when the user looks at an earlier event. */
  pass(ms: number): void {
    if (this.#isBehind()) {
      this.#isFinishing = false;
      this.isPlaying.value = false;
    }
    if (this.#shown.value >= this.scene.value.events) this.#isFinishing = false;
    if (!this.isPlaying.value && !this.#isFinishing) return;
    this.#waited += ms;
    const timeToReadResult = MS_PER_CHARACTER * (this.result.value?.length ?? 0);
    if (this.#waited < this.#pace + timeToReadResult) return;
    if (this.#shown.value < this.scene.value.events) this.#show(this.#shown.value + 1);
    else this.#begin(this.place.value + 1);
  }

  /** Pauses, or resumes from the newest event. */
  toggle(): void {
    this.isPlaying.value = !this.isPlaying.value;
    if (this.isPlaying.value) this.#show(this.#shown.value);
  }

  /** Shows the rest of the scene immediately, or begins the next one. */
  next(): void {
    const { events } = this.scene.value;
    if (this.#shown.value < events) this.#show(events);
    else this.#begin(this.place.value + 1, { isWhole: !this.isPlaying.value });
  }

  /** Lets the present scene play to its end, and then pauses. */
  hold(): void {
    this.#isFinishing ||= this.isPlaying.value;
    this.isPlaying.value = false;
  }

  /**
   * Handles a presenter's "next": skips to the end of a scene that is playing, or else plays the next one and pauses.
   */
  present(): void {
    const { events } = this.scene.value;
    this.isPlaying.value = false;
    if (this.#shown.value < events) this.#show(events);
    else this.#begin(this.place.value + 1, { isWhole: prefersStill() });
    this.#isFinishing = true;
    this.#pace = PACE;
  }

  /**
   * Returns the messages to draw after event `n`. During a scene, these are the messages on their way that arrive or
   * are lost in it, or that its text is about. At its end, only those that its text is about remain.
   */
  scriptAt(n: number): MessageScript {
    const { scenes } = this.story;
    // If the user has gone back, event `n` belongs to an earlier scene.
    const scene =
      scenes.slice(0, this.place.value).find(({ events }) => n < events) ?? this.scene.value;
    const spotlit = spotlitIn(this.#whole, scenes, scene);
    if (n >= scene.events) return { journeys: spotlit, isStill: true };
    const journeys = journeysBetween(this.#whole, n + 1, scene.events).filter(
      ({ key, start, end }) =>
        start.n <= n && (end !== null || spotlit.some((one) => one.key === key)),
    );
    return { journeys, isStill: false };
  }

  /** Pauses at the end of a scene, counted from 0. */
  pauseAt(place: number): void {
    this.isPlaying.value = false;
    this.#begin(place, { isWhole: true });
  }

  /** Goes back to the end of the previous scene. */
  back(): void {
    this.#begin(this.place.value - 1, { isWhole: true });
  }

  /** The steps up to the event that the user looks at. */
  soFar(): Schedule {
    const { schedule, starts } = this.story;
    const n = this.#isBehind() ? this.runView.current.value?.event.n : this.#shown.value;
    const count = countWhile(starts, (start) => start < (n ?? 0));
    return { ...schedule, steps: schedule.steps.slice(0, count) };
  }

  /** True if the user has gone back, and looks at an earlier event than the newest one on the screen. */
  #isBehind(): boolean {
    const { current, selection } = this.runView;
    return current.value !== (selection.value.moments.at(-1) ?? null);
  }

  /** Goes to a scene, and shows its first event, or with `isWhole` all of them. */
  #begin(place: number, { isWhole = false } = {}): void {
    const scene = this.story.scenes[place];
    if (scene === undefined) return;
    const { text, events, isQuick = false } = scene;
    const shown = isWhole || isQuick ? events : Math.min(this.#shown.value + 1, events);
    // The time to read the text is spread over the pauses: one before each event to come, and one after the last.
    const timeToRead = NOTICE_MS + MS_PER_CHARACTER * text.length;
    const pauses = events - shown + 1;
    this.#pace = Math.max(PACE, timeToRead / pauses);
    this.place.value = place;
    this.#show(shown);
  }

  #show(count: number): void {
    this.#waited = 0;
    this.#shown.value = count;
    this.runView.show(this.runView.selection.value.moments.at(-1));
  }
}
