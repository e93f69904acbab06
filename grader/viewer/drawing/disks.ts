/** The contents of a server's disk around one event. */
import type { PersistentState } from '../../../skeleton/contract/index.ts';
import { diskAfter } from '../../trace/log.ts';
import { type Lane, type RunMoment, serverAt } from './picture.ts';

export interface DiskAtEvent {
  readonly label: 'disk' | 'disk before' | 'disk when it sends' | 'disk after';
  readonly disk: PersistentState;
}

/**
 * Returns the versions of a server's disk to show for an event. If the event does not write this disk, there is one.
 *
 * Otherwise there are two: an earlier version, and the disk after the event. If the server sends a message before its
 * last `persist`, the earlier version is the disk at the time of sending. The final disk alone would hide that mistake.
 */
export function disksAt(lane: Lane, { event, server }: RunMoment): readonly DiskAtEvent[] {
  const { disk } = serverAt(lane, event.n);
  const effects = event.kind === 'step' && server === lane.server ? event.effects : [];
  const lastPersist = effects.findLastIndex(({ type }) => type === 'persist');
  if (lastPersist < 0) return [{ label: 'disk', disk }];
  const { disk: before } = serverAt(lane, event.n - 1);
  const firstSend = effects.findIndex(({ type }) => type === 'send');
  const sendsBeforePersist = firstSend >= 0 && firstSend < lastPersist;
  const earlier: DiskAtEvent = sendsBeforePersist
    ? { label: 'disk when it sends', disk: diskAfter(before, effects.slice(0, firstSend)) }
    : { label: 'disk before', disk: before };
  return [earlier, { label: 'disk after', disk }];
}
