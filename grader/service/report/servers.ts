/** The servers at one point of a run. */
import type { ServerId } from '../../../skeleton/contract/index.ts';
import type { ServiceState } from '../../../skeleton/contract/service.ts';
import type { ServerLog } from '../event.ts';
import { EMPTY_LOG, type ServiceMoment } from './moments.ts';

export interface ServiceAtEvent {
  readonly id: ServerId;
  readonly log: ServerLog;
  /** `null` while the server is down. */
  readonly state: ServiceState | null;
}

/** The servers after the first `count` moments, in the order in which they started. */
export function serversAt(
  moments: readonly ServiceMoment[],
  count: number,
): readonly ServiceAtEvent[] {
  const servers = new Map<ServerId, ServiceAtEvent>();
  for (const { event } of moments.slice(0, count)) {
    if (!('node' in event)) continue;
    const id = event.node;
    const server = servers.get(id) ?? { id, log: EMPTY_LOG, state: null };
    if (event.kind === 'service') servers.set(id, { ...server, state: event.state });
    if (event.kind === 'log') servers.set(id, { ...server, log: event.state });
    if (event.kind === 'crash' && servers.has(id)) servers.set(id, { ...server, state: null });
  }
  return [...servers.values()];
}
