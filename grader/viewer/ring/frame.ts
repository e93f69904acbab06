/**
 * Decides which moment of a run the ring draws. The ring is the picture of a cluster, with its servers in a circle.
 *
 * Usually this is the moment after the current event. But when the user steps forward, the cause should be seen before
 * its effect. Suppose that event 8 delivers a vote. For {@link TRAVEL} milliseconds, the frame still has the cluster
 * after event 7, and event 8 is `coming`: the vote flies to the candidate. Only then does the frame move on to event 8.
 */
import { useLayoutEffect, useMemo, useRef, useState } from 'preact/hooks';
import type { TraceEvent } from '../../trace/event.ts';
import { prefersStill } from '../drawing/frames.ts';
import type { Picture } from '../drawing/picture.ts';
import type { RunView } from '../drawing/run-view.ts';
import { type ClusterAtEvent, clusterAt, groupsOf } from './cluster-at.ts';
import { type Seating, seatingOf } from './seating.ts';

/**
 * How the ring is animated:
 *
 * - `steps`: the user steps through the run, and each event is animated when it becomes the current one.
 * - `clock`: messages and timers follow the virtual time.
 * - `samples`: real servers are too fast to watch, so some of their messages are replayed slowly.
 */
export type RingMotion = 'steps' | 'clock' | 'samples';

/** One moment of a run, as the ring draws it. */
export interface RingFrame {
  readonly picture: Picture;
  /** The number of the last event that has taken effect. */
  readonly n: number;
  /** The event whose message is about to arrive, or whose timer is about to run out. */
  readonly coming: TraceEvent | null;
  /** The virtual time of the current event in milliseconds. */
  readonly at: number;
  readonly motion: RingMotion;
  readonly cluster: ClusterAtEvent;
  /** The positions of the servers. */
  readonly seating: Seating;
}

/** The duration of the animation before an event takes effect, in milliseconds. `ring.css` has it as `--travel`. */
export const TRAVEL = 450;

/** Returns the frame for the current event, and renders the component again when the event's animation has ended. */
export function useFrame(runView: RunView, motion: RingMotion): RingFrame {
  const { picture } = runView.selection.value;
  const event = (runView.current.value ?? picture.moments.at(-1))?.event;
  const { n: current = 0, at = 0 } = event ?? {};
  /** The number of the last event whose animation has ended, or that needed none. */
  const settled = useRef(current);
  // Nothing reads this counter. Changing it makes the component render again.
  const [, setRenders] = useState(0);
  const isAnimated = motion === 'steps' && event !== undefined && hasCause(event);
  const hasMovedForward = current > settled.current;
  const coming = isAnimated && hasMovedForward && !prefersStill() ? event : null;
  if (coming === null) settled.current = current;
  useLayoutEffect(() => {
    if (coming === null) return;
    const timer = setTimeout(() => {
      settled.current = current;
      setRenders((count) => count + 1);
    }, TRAVEL);
    return () => clearTimeout(timer);
  }, [current, coming === null]);
  return useMemo(() => {
    const n = coming === null ? current : current - 1;
    const cluster = clusterAt(picture, n);
    const names = cluster.servers.map(({ server }) => server);
    const seating = seatingOf(names, groupsOf(cluster));
    return { picture, n, coming, at, motion, cluster, seating };
  }, [picture, current, coming, at, motion]);
}

/** True if the event has a cause that can be animated: a message, a client's request or a timeout. */
function hasCause(event: TraceEvent): boolean {
  if ('sentAt' in event && event.sentAt !== undefined) return true;
  if (!('input' in event)) return false;
  return ['clientRequest', 'electionTimeout', 'heartbeatTimeout'].includes(event.input.type);
}
