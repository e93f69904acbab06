/**
 * The newest events of a running cluster, and the picture of them.
 *
 * The picture follows the cluster until the user looks at an earlier event. Then it freezes.
 */
import { batch, computed, effect, signal } from '@preact/signals';
import type { RunInfo } from '../../trace/event.ts';
import { LineReader, type TraceLine } from '../../trace/lines.ts';
import { RecentRun } from '../../trace/recent-run.ts';
import { pictureOf } from '../drawing/picture.ts';
import { RunView, type ShownRun } from '../drawing/run-view.ts';
import { withoutStarts } from '../drawing/views.ts';
import { clusterAt } from '../ring/cluster-at.ts';

/** The number of events in the picture. */
const EVENTS_MAX = 300;

/** A run without servers. The page shows it until the first header arrives. */
const NO_RUN: RunInfo = {
  scenario: 'cluster',
  seed: 1,
  attempt: 1,
  servers: [],
  puppets: [],
  initial: [],
};

export class Live {
  /** False after the cluster has stopped. */
  readonly isConnected = signal(true);
  /** The picture of the newest events. It is updated even while a frozen one is on the screen. */
  readonly #newest = signal<ShownRun>(shown(new RecentRun(NO_RUN, EVENTS_MAX)));
  /** The frozen picture; `null` while the view follows the cluster. */
  readonly #held = signal<ShownRun | null>(null);
  readonly runView = new RunView(computed(() => this.#held.value ?? this.#newest.value));
  readonly isFollowing = computed(() => this.#held.value === null);
  /** The cluster at this moment, also while the picture is frozen. */
  readonly cluster = computed(() =>
    clusterAt(this.#newest.value.picture, Number.POSITIVE_INFINITY),
  );
  #recent = new RecentRun(NO_RUN, EVENTS_MAX);

  constructor() {
    // Freezes the picture as soon as the user selects another event than the last one.
    effect(() => {
      const { current, selection } = this.runView;
      if (current.value !== (selection.value.moments.at(-1) ?? null)) this.hold();
    });
  }

  /** Adds the lines of a trace. A header begins a new trace. */
  receive(text: string): void {
    for (const part of text.split('\n')) {
      const line: TraceLine = JSON.parse(part);
      if (line.kind === 'header') this.#recent = new RecentRun(line, EVENTS_MAX);
      else if (line.kind !== 'end') this.#recent.add(line);
    }
    this.isConnected.value = true;
    this.#newest.value = shown(this.#recent);
  }

  /** The cluster has stopped, so each server that was up is now down. */
  end(): void {
    const last = this.#newest.value.picture.moments.at(-1)?.event ?? { n: 0, at: 0 };
    const running = this.cluster.value.servers.filter(({ state }) => state !== null);
    for (const [place, { server }] of running.entries()) {
      this.#recent.add({ kind: 'crash', n: last.n + place + 1, at: last.at, server });
    }
    this.isConnected.value = false;
    // A browser reports each failed attempt to connect again.
    if (running.length > 0) this.#newest.value = shown(this.#recent);
  }

  /** Freezes the picture. The cluster keeps running. */
  hold(): void {
    this.#held.value = this.runView.selection.peek();
  }

  /** Ends the freeze, and moves to the newest event. */
  follow(): void {
    batch(() => {
      this.#held.value = null;
      this.#newest.value = { ...this.#newest.value }; // The lanes scroll to the end of a new picture.
      this.runView.show(this.#newest.value.moments.at(-1));
    });
  }
}

/** Builds the picture of the recent events. */
function shown(recent: RecentRun): ShownRun {
  const reader = new LineReader();
  for (const line of recent.lines) reader.add(line);
  const picture = pictureOf(reader.recorded());
  return { picture, moments: withoutStarts(picture.moments) };
}
