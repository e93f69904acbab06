/**
 * Finds the stretches of a run in which the servers only repeat themselves, so that the picture can hide them. Such a
 * stretch is a fold. If three servers hold the same failed election 20 times, the picture shows one election, and one
 * fold for the other 19.
 *
 * Events are compared by their shape: the kind of step, without terms, indexes and times.
 */

import { counted } from '../../base/text/words.ts';
import { shapeOf, shapeOfAny } from '../../run/report/cycle.ts';
import type { RunMoment } from './picture.ts';

/** Consecutive events that share one column until the user opens them. That column belongs to the last event. */
export interface Fold {
  readonly moments: readonly RunMoment[];
  /** The number of different steps. Terms, indexes and times make no difference. */
  readonly steps: number;
  /** How often the rarest and the most frequent of these steps take place. */
  readonly times: readonly [least: number, most: number];
}

/** The maximum number of events that stay in view before a fold, to show what it repeats. */
const ROUND_MAX = 15;
/** A fold of fewer events would save no room. */
const FOLD_MIN = 8;

/**
 * Finds the folds of a run. These events stay in view:
 *
 * - the first event of each shape, whichever server it happens to;
 * - every crash, and every change of the network;
 * - one round of the steps that a fold repeats, just before the fold.
 *
 * @param isKept - True for other events that must stay in view.
 */
export function foldsOf(
  moments: readonly RunMoment[],
  isKept: (moment: RunMoment) => boolean,
): readonly Fold[] {
  const folds: Fold[] = [];
  const seen = new Set<string>();
  /** The index at which the visible round begins: after the last fold, or after the last interruption. */
  let roundStart = 0;
  /** The index since which all events have had shapes that were seen before. */
  let repeatsStart = 0;
  /** Ends the stretch of repeated events before index `end`, and folds it if it is long enough. */
  const endStretch = (end: number): void => {
    const differentSteps = countsOf(moments.slice(repeatsStart, end)).length;
    const roundEnd = roundStart + Math.min(differentSteps, ROUND_MAX);
    const folded = moments.slice(Math.max(repeatsStart, roundEnd), end);
    repeatsStart = end + 1;
    if (folded.length < FOLD_MIN) return;
    const counts = countsOf(folded);
    const times = [Math.min(...counts), Math.max(...counts)] as const;
    folds.push({ moments: folded, steps: counts.length, times });
    roundStart = end;
  };
  for (const [at, moment] of moments.entries()) {
    const { event } = moment;
    const shape = shapeOfAny(event);
    const isInterruption = event.kind === 'world' || event.kind === 'crash' || isKept(moment);
    if (isInterruption || !seen.has(shape)) endStretch(at);
    if (isInterruption) roundStart = at + 1;
    seen.add(shape);
  }
  endStretch(moments.length);
  return folds;
}

/** How often each different step takes place. */
function countsOf(moments: readonly RunMoment[]): readonly number[] {
  const counts = new Map<string, number>();
  for (const { event } of moments) {
    const shape = shapeOf(event);
    counts.set(shape, (counts.get(shape) ?? 0) + 1);
  }
  return [...counts.values()];
}

/**
 * Describes a fold in two lines, such as `3 steps` and `8 more times`. If some steps are rarer than others, the second
 * line is `up to 8 more times`.
 */
export function foldWords({ steps, times: [least, most] }: Fold): readonly [string, string] {
  return [counted(steps, 'step'), `${least < most ? 'up to ' : ''}${counted(most, 'more time')}`];
}

/** `#87–#110` */
export function foldRange({ moments }: Fold): string {
  return `#${moments[0]?.event.n}–#${moments.at(-1)?.event.n}`;
}
