/** The moment that the cluster view draws. It can lag behind the current event, so that a cause is seen before its effect. */
import { useLayoutEffect, useMemo, useRef, useState } from 'preact/hooks';
import type { TraceEvent } from '../../trace/event.ts';
import { prefersStill } from '../drawing/frames.ts';
import type { Picture } from '../drawing/picture.ts';
import type { RunView } from '../drawing/run-view.ts';
import { type ClusterAtEvent, clusterAt, groupsOf } from './cluster-at.ts';
import { type Seating, seatingOf } from './seating.ts';

/**
 * The way in which the picture moves. `steps`: each event is animated when it becomes the current one. `clock`: messages
 * and timers follow the virtual time. `samples`: the cluster is too fast to watch, and some of its messages are repeated
 * slowly.
 */
export type RingMotion = 'steps' | 'clock' | 'samples';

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
  readonly seating: Seating;
}

/** The time for which an event is coming, in milliseconds. `ring.css` has it as `--travel`. */
export const TRAVEL = 450;

export function useFrame(runView: RunView, motion: RingMotion): RingFrame {
  const { picture } = runView.selection.value;
  const event = (runView.current.value ?? picture.moments.at(-1))?.event;
  const { n: current = 0, at = 0 } = event ?? {};
  const settled = useRef(current);
  const [, setRenders] = useState(0);
  const isAnimated = motion === 'steps' && event !== undefined && hasCause(event);
  const coming = isAnimated && current > settled.current && !prefersStill() ? event : null;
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

/** True if the event begins with a message or a timer. */
function hasCause(event: TraceEvent): boolean {
  if ('sentAt' in event && event.sentAt !== undefined) return true;
  if (!('input' in event)) return false;
  return ['clientRequest', 'electionTimeout', 'heartbeatTimeout'].includes(event.input.type);
}
