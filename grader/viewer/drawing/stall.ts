/** The view of a run without progress. It opens at the step that the report finds, and folds repetitions. */
import { stallOf } from '../../run/report/last-steps.ts';
import { isIdle } from '../../run/report/story.ts';
import { foldsOf } from './folds.ts';
import type { Picture } from './picture.ts';
import type { ShownRun } from './run-view.ts';
import { withoutStarts } from './views.ts';

/** The number of events before the opening step that are never folded. */
const LEAD_IN = 4;

export function stalledRun(picture: Picture): ShownRun {
  const stall = stallOf({ run: picture.run, events: picture.moments.map(({ event }) => event) });
  const opening = picture.moments.find(({ event }) => event === stall?.step);
  if (stall === null || opening === undefined) return { picture, moments: picture.moments };
  // Random losses would interrupt every repetition.
  const all = picture.moments.filter(({ event }) => event.kind !== 'lost');
  const { n } = opening.event;
  // Heartbeats matter only after the opening step, where they may be all that still happens.
  const told = all.filter(({ event }) => event.n >= n || !isIdle(event));
  const started = withoutStarts(told);
  const moments = started.includes(opening) ? started : told;
  const place = moments.indexOf(opening);
  const kept = new Set(moments.slice(Math.max(0, place - LEAD_IN), place + 1));
  const folds = foldsOf(moments, (moment) => kept.has(moment));
  return { picture, moments, folds, opening: { moment: opening, text: stall.text } };
}
