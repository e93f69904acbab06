/** The views of a run: each shows more or fewer of its events. */
import { isIdle } from '../../run/report/story.ts';
import type { Picture, RunMoment } from './picture.ts';

/** `causes`: the events that led to the last one. `busy`: all except idle heartbeats. */
export type ViewName = 'causes' | 'busy' | 'all';

/** The events of a view, in order. The run's last event is always included. */
export function momentsOf({ moments }: Picture, view: ViewName): readonly RunMoment[] {
  const last = moments.at(-1);
  if (last === undefined || view === 'all') return moments;
  if (view === 'busy') return moments.filter((one) => one === last || !isIdle(one.event));
  const causes = causesOf(last);
  return moments.filter((one) => one === last || (causes.has(one) && !isIdle(one.event)));
}

/**
 * Everything that could have led to a moment: earlier events of its server, the senders of their messages, and so on.
 */
function causesOf(moment: RunMoment): ReadonlySet<RunMoment> {
  const causes = new Set<RunMoment>();
  const left: (RunMoment | null)[] = [moment];
  while (left.length > 0) {
    const next = left.pop() ?? null;
    if (next === null || causes.has(next)) continue;
    causes.add(next);
    left.push(next.previous, next.sender);
  }
  return causes;
}

/** Leaves out the first start of each server, which tells the user nothing. */
export function withoutStarts(moments: readonly RunMoment[]): readonly RunMoment[] {
  const first = moments.findIndex((moment) => !isFirstStart(moment));
  // If the run has only starts, the last one stays, so that the view has an event to show.
  return first < 0 ? moments.slice(-1) : moments.slice(first);
}

function isFirstStart({ event, previous }: RunMoment): boolean {
  return event.kind === 'step' && event.input.type === 'restart' && previous === null;
}
