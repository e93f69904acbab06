/** The administrator of labs 2F and 2G: a puppet outside the cluster, which asks for transfers and reconfigurations. */
import type { ServerId } from '../../skeleton/contract/index.ts';
import type { RunInfo } from './event.ts';

export const ADMINISTRATOR: ServerId = 'admin';

/**
 * True for a run with an administrator. Only such a run plays the export `extended` of a submission, and gives the names
 * in `contract/extensions.ts` their meaning. In other runs, a submission may use these names for its own purposes.
 */
export function isExtended({ puppets }: Pick<RunInfo, 'puppets'>): boolean {
  return puppets.includes(ADMINISTRATOR);
}
