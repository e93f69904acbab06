/** Folds the stretches of a run in which the servers only repeat themselves. */
import { shapeOf, shapeOfAny } from '../../run/report/cycle.ts';
import { counted } from '../../run/report/words.ts';
import type { RunMoment } from './picture.ts';

/** Consecutive events that take one column until the user opens them. The last one stands for all. */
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
 * Finds the repetitions. The first event of each kind, every crash and every change of the network stay in view, and so
 * does one round of the steps that a fold repeats.
 *
 * @param isKept - True for other events that must stay in view.
 */
export function foldsOf(
  moments: readonly RunMoment[],
  isKept: (moment: RunMoment) => boolean,
): readonly Fold[] {
  const folds: Fold[] = [];
  const seen = new Set<string>();
  /** The places at which the current round and the current stretch of known steps begin. */
  let round = 0;
  let known = 0;
  const endStretch = (end: number): void => {
    const length = Math.min(countsOf(moments.slice(known, end)).length, ROUND_MAX);
    const folded = moments.slice(Math.max(known, round + length), end);
    known = end + 1;
    if (folded.length < FOLD_MIN) return;
    const counts = countsOf(folded);
    const times = [Math.min(...counts), Math.max(...counts)] as const;
    folds.push({ moments: folded, steps: counts.length, times });
    round = end;
  };
  for (const [at, moment] of moments.entries()) {
    const { event } = moment;
    const shape = shapeOfAny(event);
    const isTurn = event.kind === 'world' || event.kind === 'crash' || isKept(moment);
    if (isTurn || !seen.has(shape)) endStretch(at);
    if (isTurn) round = at + 1;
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

/** `3 steps` and `8 more times`. If some steps are rarer than others, `up to 8 more times`. */
export function foldWords({ steps, times: [least, most] }: Fold): readonly [string, string] {
  return [counted(steps, 'step'), `${least < most ? 'up to ' : ''}${counted(most, 'more time')}`];
}

/** `#87–#110` */
export function foldRange({ moments }: Fold): string {
  return `#${moments[0]?.event.n}–#${moments.at(-1)?.event.n}`;
}
