/** The clusters with which the playground starts. */
import type { ServerId } from '../../../skeleton/contract/index.ts';
import type { Schedule } from '../../run/schedule.ts';
import { withAdministrator } from '../../trace/administrator.ts';

export const SERVERS: readonly ServerId[] = ['s1', 's2', 's3', 's4', 's5', 's6', 's7', 's8', 's9'];

/** An empty schedule for servers s1, s2 and so on. */
export function scheduleFor(count: number, isExtended = false): Schedule {
  const servers = SERVERS.slice(0, count);
  const run = {
    scenario: 'playground',
    seed: 1,
    attempt: 1,
    servers,
    puppets: [],
    initial: servers,
  };
  return { ...(isExtended ? withAdministrator(run) : run), steps: [] };
}

export function realServersOf({ servers, puppets }: Schedule): readonly ServerId[] {
  return servers.filter((server) => !puppets.includes(server));
}
