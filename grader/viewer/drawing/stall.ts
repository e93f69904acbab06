/** The view of a run without progress. It opens at the step that the report finds, and folds repetitions. */
import { stallOf } from '../../run/report/last-steps.ts';
import { isIdle } from '../../run/report/story.ts';
import { foldsOf } from './folds.ts';
import type { Picture } from './picture.ts';
import type { ShownRun } from './run-view.ts';
import { withoutStarts } from './views.ts';

/** The number of events before the opening step that are never folded. */
const LEAD_IN = 4;

/** @param named - The step that the report names. A trace alone has no report. */
export function stalledRun(picture: Picture, named?: ShownRun['opening']): ShownRun {
  const { moment: opening, text = '' } = named ?? stallIn(picture) ?? {};
  if (opening === undefined) return { picture, moments: picture.moments };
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
  return { picture, moments, folds, opening: { moment: opening, text } };
}

function stallIn({ run, moments }: Picture): ShownRun['opening'] {
  const stall = stallOf({ run, events: moments.map(({ event }) => event) });
  const moment = moments.find(({ event }) => event === stall?.step);
  return stall && moment ? { moment, text: stall.text } : undefined;
}
