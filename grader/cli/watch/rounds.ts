/** Plays a round now and after each save. A new round ends the one before it, and plays the last failure first. */

import { type LabChoice, type LabResults, labsBefore } from '../../practice/round/results.ts';
import { LabRound } from '../../practice/round/round.ts';
import type { Workers } from '../../practice/round/runner.ts';
import { LOCAL_OPTIONS } from '../lab/round-options.ts';
import { watchSaves } from './saves.ts';

export interface RoundsOptions {
  readonly workers: Workers;
  /** Plays a round, and shows it. `first` is the argument of {@link LabRound.play}. */
  play(round: LabRound, first: string | undefined): Promise<unknown>;
  onResults(results: LabResults): void;
  /** Gets a fault of the kit or the machine. */
  onError(error: unknown): void;
}

export class WatchedRounds {
  readonly #options: RoundsOptions;
  readonly #stopWatching: () => void;
  #choice: LabChoice;
  #running = new AbortController();
  #round: LabRound | null = null;
  /** It outlasts rounds that end early, or whose code does not compile. */
  #lastFailure: string | undefined;

  constructor(choice: LabChoice, options: RoundsOptions) {
    this.#choice = choice;
    this.#options = options;
    this.#stopWatching = watchSaves(choice.folder, (file) => this.start(file));
  }

  start(changed?: string): void {
    const { workers, play, onResults, onError } = this.#options;
    this.#running.abort();
    this.#running = new AbortController();
    const { signal } = this.#running;
    const before = this.#round?.results;
    this.#lastFailure = before?.next?.grade.id ?? this.#lastFailure;
    this.#round = new LabRound(this.#choice, {
      workers,
      ...LOCAL_OPTIONS,
      before,
      changed,
      signal,
      onResults,
    });
    play(this.#round, this.#lastFailure).catch((error: unknown) => {
      if (!signal.aborted) onError(error);
    });
  }

  /** Goes on with other labs in the same folder. */
  switchTo(labs: LabChoice['labs']): void {
    this.#choice = { ...this.#choice, labs, earlier: labsBefore(labs, this.#choice.course) };
    this.start();
  }

  stop(): void {
    this.#running.abort();
    this.#stopWatching();
  }
}
