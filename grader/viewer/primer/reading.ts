/**
 * The state of the page while someone reads a primer, which is a recorded story with choices (`primer.ts`).
 *
 * A chapter has a branch for each choice of the reader. A branch is a list of scenes, and the events of a run. A scene
 * first plays the events that lead to its text, then shows the text, and then plays the events that the text describes.
 */

import { batch, computed, signal } from '@preact/signals';
import { sum } from '../../base/sum.ts';
import type { TraceEvent } from '../../trace/event.ts';
import { readRecording } from '../../trace/lines.ts';
import { parseIndex, type ViewFields } from '../address.ts';
import type { AddressedView } from '../addressed-view.ts';
import { prefersStill } from '../drawing/frames.ts';
import { pictureOf } from '../drawing/picture.ts';
import { RunView } from '../drawing/run-view.ts';
import { journeysBetween } from '../ring/journeys.ts';
import { longestLog } from '../ring/log-columns.ts';
import type { MessageScript } from '../ring/traffic.ts';
import { spotlitIn } from '../stories/spotlight.ts';
import {
  DELAY,
  type PrimerBranch,
  type PrimerScene,
  type ReaderMove,
  type RecordedChapter,
  type RecordedPrimer,
} from './primer.ts';

/** The real milliseconds for the flight of a message. */
const FLIGHT = 800;
/** The most real milliseconds between two events. */
const WAIT_MAX = 2_500;
/** The real milliseconds before an event from outside, such as a crash or a command. */
const PROMPT = 150;
/** Real milliseconds per virtual millisecond while only timers run. */
const IDLE = 12;
/** Matches one choice in an address, such as `3-3` or `4.3-1`: its key, and the number of the branch or the answer. */
const CHOICE = /^\d\d?(\.\d\d?)?-\d\d?$/;

export class Reading implements AddressedView {
  readonly primer: RecordedPrimer;
  readonly runView: RunView;
  /** The current chapter and its current scene, from 0. */
  readonly chapter = signal(0);
  readonly place = signal(0);
  /** The virtual time in milliseconds. */
  readonly now = signal(0);
  /** The reader's answer to the question of the previous scene. */
  readonly guess = computed((): string | null => {
    const question = this.place.value - 1;
    const answer = this.#choices.value[choiceKey(this.chapter.value, question)];
    const { answers = [] } = this.scenes[question] ?? {};
    return answers[parseIndex(answer, answers.length) ?? -1] ?? null;
  });
  readonly scene = computed(() => this.#branch.value.scenes[this.place.value] as PrimerScene);
  /** The length of the longest log in the chapter. */
  readonly longest = computed(() => longestLog(this.#picture.value));
  readonly #branch = computed(() => {
    const chosen = this.#choices.value[choiceKey(this.chapter.value)];
    return this.#branches[parseIndex(chosen, this.#branches.length) ?? 0] as PrimerBranch;
  });
  readonly #picture = computed(() => pictureOf(readRecording(this.#branch.value.trace)));
  /** The numbers of the reader's branches and answers in all chapters, from 1. See {@link choiceKey}. */
  readonly #choices = signal<ViewFields>({});
  /** The number of events on the screen. */
  readonly #shown = signal(0);
  readonly #isStill: boolean;

  /** @param isStill - True for a reader who prefers less motion. Each scene then shows its end at once. */
  constructor(primer: RecordedPrimer, isStill = prefersStill()) {
    this.primer = primer;
    this.#isStill = isStill;
    this.open(0);
    this.runView = new RunView(
      computed(() => {
        const picture = this.#picture.value;
        return { picture, moments: picture.moments.slice(0, this.#shown.value) };
      }),
    );
  }

  get scenes(): readonly PrimerScene[] {
    return this.#branch.value.scenes;
  }

  /** True while steps of the scene are still to come. */
  get isPlaying(): boolean {
    return this.#shown.value < this.scene.value.events;
  }

  /** True until the steps that lead to the scene's text have been shown. */
  get isBeforeText(): boolean {
    return this.#shown.value < this.scene.value.textAt;
  }

  get isOver(): boolean {
    const isLastChapter = this.chapter.value === this.primer.chapters.length - 1;
    return isLastChapter && this.place.value === this.scenes.length - 1 && !this.isPlaying;
  }

  /** The part of the primer's scenes that lie behind the reader, from 0 to 1. */
  get progress(): number {
    const lengths = this.primer.chapters.map(({ branches }) => branches[0]?.scenes.length ?? 0);
    return (sum(lengths.slice(0, this.chapter.value)) + this.place.value + 1) / sum(lengths);
  }

  /** The moves that the reader can make now. */
  get moves(): readonly ReaderMove[] {
    if (this.isBeforeText) return [];
    return this.#openBranches().flatMap(({ scenes }) => scenes[this.place.value]?.move ?? []);
  }

  /** The messages at the end of the scene: those that its sentence is about, or else those on their way. */
  get script(): MessageScript | undefined {
    if (this.isPlaying) return undefined;
    const [scene, picture] = [this.scene.value, this.#picture.value];
    const journeys =
      scene.about === undefined
        ? journeysBetween(picture, 1, scene.events).filter(({ end }) => end === null)
        : spotlitIn(picture, this.scenes, scene);
    return { journeys, isStill: true };
  }

  /** Begins a chapter. */
  open(chapter: number): void {
    batch(() => {
      this.chapter.value = chapter;
      this.#begin(0);
    });
  }

  /** Goes to the first scene, and forgets the reader's choices. */
  restart(): void {
    batch(() => {
      this.#choices.value = {};
      this.open(0);
    });
  }

  /** Lets real milliseconds pass. When the virtual time reaches the next event, shows all events of that time. */
  pass(ms: number): void {
    if (!this.isPlaying) return;
    const shown = this.#shown.value;
    const next = this.#eventAt(shown);
    const gap = next.at - this.#eventAt(shown - 1).at;
    this.now.value += (gap * ms) / realTimeBefore(next, gap);
    if (this.now.value < next.at) return;
    const rest = this.#picture.value.moments.slice(shown, this.scene.value.events);
    const simultaneous = rest.filter(({ event }) => event.at === next.at);
    this.#show(shown + simultaneous.length);
  }

  /**
   * Skips to the end of the scene. If its text was already on the screen, also begins the next scene, unless this one
   * is a question that waits for an answer.
   */
  next(): void {
    const { isBeforeText } = this;
    this.#show(this.scene.value.events);
    if (isBeforeText || this.scene.value.answers !== undefined || this.isOver) return;
    if (this.place.value < this.scenes.length - 1) this.#begin(this.place.value + 1);
    else this.open(this.chapter.value + 1);
  }

  /** Like `next`, but also goes past a question, because a presenter's remote cannot answer. */
  present(): void {
    if (this.scene.value.answers === undefined || this.isBeforeText) this.next();
    else this.answer(null);
  }

  /** Goes back to the end of the previous scene. */
  back(): void {
    batch(() => {
      if (this.place.value > 0) this.place.value -= 1;
      else if (this.chapter.value > 0) {
        this.open(this.chapter.value - 1);
        this.place.value = this.scenes.length - 1;
      }
      this.#show(this.scene.value.events);
    });
  }

  /** Continues with the branch in which the reader has made this move. */
  make({ target }: ReaderMove): void {
    const place = this.place.value;
    const branch = this.#openBranches().find(
      ({ scenes }) => scenes[place]?.move?.target === target,
    );
    if (branch === undefined) return;
    batch(() => {
      this.#choose(choiceKey(this.chapter.value), this.#branches.indexOf(branch));
      this.#begin(place + 1);
    });
  }

  /** Notes the answer to a question, and begins the scene that shows the outcome. */
  answer(guess: string | null): void {
    batch(() => {
      const index = this.scene.value.answers?.indexOf(guess ?? '') ?? -1;
      this.#choose(choiceKey(this.chapter.value, this.place.value), index);
      this.#begin(this.place.value + 1);
    });
  }

  /** The place and the choices, such as `chapter=4&scene=2&choices=3-3_4.3-1`. */
  fields(): ViewFields {
    const choices = Object.entries(this.#choices.value).flatMap(([key, number]) =>
      number === undefined ? [] : `${key}-${number}`,
    );
    const [chapter, scene] = [`${this.chapter.value + 1}`, `${this.place.value + 1}`];
    return { chapter, scene, choices: choices.join('_') || undefined };
  }

  /** Shows the end of the scene that {@link fields} has described. */
  restore({ chapter, scene, choices = '' }: ViewFields): void {
    const valid = choices.split('_').filter((choice) => CHOICE.test(choice));
    const pairs = valid.map((choice) => choice.split('-'));
    batch(() => {
      this.#choices.value = Object.fromEntries(pairs);
      this.open(parseIndex(chapter, this.primer.chapters.length) ?? 0);
      this.place.value = parseIndex(scene, this.scenes.length) ?? 0;
      this.#show(this.scene.value.events);
    });
  }

  /** Notes a choice by its index. An index of -1 removes it. */
  #choose(key: string, index: number): void {
    this.#choices.value = { ...this.#choices.value, [key]: index < 0 ? undefined : `${index + 1}` };
  }

  get #branches(): readonly PrimerBranch[] {
    return (this.primer.chapters[this.chapter.value] as RecordedChapter).branches;
  }

  /** The branches that have the reader's moves so far. */
  #openBranches(): readonly PrimerBranch[] {
    const earlier = this.scenes.slice(0, this.place.value);
    return this.#branches.filter(({ scenes }) =>
      earlier.every(({ move }, at) => move?.target === scenes[at]?.move?.target),
    );
  }

  /** Begins a scene of this chapter, with the events of the previous scene on the screen. */
  #begin(place: number): void {
    batch(() => {
      this.place.value = place;
      const { textAt, events } = this.scene.value;
      // The first scene starts at its text: the reader does not see the steps that set up the chapter.
      const start = this.scenes[place - 1]?.events ?? textAt;
      this.#show(this.#isStill ? events : start);
    });
  }

  #show(count: number): void {
    batch(() => {
      this.#shown.value = count;
      this.now.value = this.#eventAt(count - 1).at;
    });
  }

  #eventAt(index: number): TraceEvent {
    return this.#picture.value.moments[index]?.event as TraceEvent;
  }
}

/** Names the branch of a chapter, such as `3`, or the answer to the question in one of its scenes, such as `4.3`. */
function choiceKey(chapter: number, place?: number): string {
  return place === undefined ? `${chapter + 1}` : `${chapter + 1}.${place + 1}`;
}

/**
 * Returns the real milliseconds to spend on the `gap` of virtual milliseconds before an event. The first `DELAY` of
 * them are slow, so that a message can be seen to travel. The rest is a wait for a timer, and passes faster.
 */
function realTimeBefore(event: TraceEvent, gap: number): number {
  const input = 'input' in event ? event.input.type : event.kind;
  if (['clientRequest', 'crash', 'restart', 'world'].includes(input)) return PROMPT;
  const flying = Math.min(gap, DELAY);
  const realTime = (FLIGHT * flying) / DELAY + IDLE * (gap - flying);
  // The result is never 0, because `pass` divides by it.
  return Math.max(1, Math.min(WAIT_MAX, realTime));
}
