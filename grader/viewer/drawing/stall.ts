/**
 * Chooses the events to show for a run that has stopped making progress (a stall).
 *
 * The end of such a run says little, because the servers only repeat themselves. So the view opens at the step where
 * the trouble begins, and hides the repetitions in folds.
 */
import { stallOf } from '../../run/report/last-steps.ts';
import { isIdle } from '../../run/report/story.ts';
import { foldsOf } from './folds.ts';
import type { Picture } from './picture.ts';
import type { ShownRun } from './run-view.ts';
import { withoutStarts } from './views.ts';

/** The number of events before the opening step that are never folded. */
const LEAD_IN = 4;

/**
 * Selects the events of a stalled run, and the step at which the view opens.
 *
 * @param blamed - The step that the failure report blames, with a sentence about it. Without it, as for a trace file
 * that has no report, the step is searched in the trace.
 */
export function stalledRun(picture: Picture, blamed?: ShownRun['opening']): ShownRun {
  const { moment: opening, text = '' } = blamed ?? stallIn(picture) ?? {};
  if (opening === undefined) return { picture, moments: picture.moments };
  // Random losses would interrupt every repetition.
  const withoutLosses = picture.moments.filter(({ event }) => event.kind !== 'lost');
  const { n } = opening.event;
  // Heartbeats matter only after the opening step, where they may be all that still happens.
  const relevant = withoutLosses.filter(({ event }) => event.n >= n || !isIdle(event));
  const afterStarts = withoutStarts(relevant);
  const moments = afterStarts.includes(opening) ? afterStarts : relevant;
  const place = moments.indexOf(opening);
  const kept = new Set(moments.slice(Math.max(0, place - LEAD_IN), place + 1));
  const folds = foldsOf(moments, (moment) => kept.has(moment));
  return { picture, moments, folds, opening: { moment: opening, text } };
}

/** Finds the step at which the run gets stuck, with a sentence that explains it. */
function stallIn({ run, moments }: Picture): ShownRun['opening'] {
  const stall = stallOf({ run, events: moments.map(({ event }) => event) });
  const moment = moments.find(({ event }) => event === stall?.step);
  return stall && moment ? { moment, text: stall.text } : undefined;
}
