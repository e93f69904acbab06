/** The administrator of labs 2F and 2G: a puppet outside the cluster, which asks for transfers and reconfigurations. */
import type { Named } from '../../skeleton/contract/extensions.ts';
import type { Custom, Message, ServerId } from '../../skeleton/contract/index.ts';
import type { RunInfo } from './event.ts';

export const ADMINISTRATOR: ServerId = 'admin';

/**
 * True for a run with an administrator. Only such a run plays the export `extended` of a submission, and gives the names
 * in `contract/extensions.ts` their meaning. In other runs, a submission may use these names for its own purposes.
 */
export function isExtended({
  puppets,
  initial,
}: Pick<RunInfo, 'puppets'> & Partial<RunInfo>): boolean {
  return puppets.includes(ADMINISTRATOR) && !initial?.includes(ADMINISTRATOR);
}

/** A request of the administrator, without its envelope. */
export type AdminRequest =
  | Pick<Named<'TransferLeadership'>, 'name' | 'body'>
  | Pick<Named<'Reconfigure'>, 'name' | 'body'>;

export function requestTo(to: ServerId, { name, body }: AdminRequest): Custom {
  return { type: 'Custom', from: ADMINISTRATOR, to, term: 0, name, body };
}

export function isAdminRequest(message: Message): message is Custom & AdminRequest {
  if (message.type !== 'Custom' || message.from !== ADMINISTRATOR) return false;
  return message.name === 'TransferLeadership' || message.name === 'Reconfigure';
}

export function withAdministrator<Run extends RunInfo>(run: Run): Run {
  const { servers, puppets } = run;
  return { ...run, servers: [...servers, ADMINISTRATOR], puppets: [...puppets, ADMINISTRATOR] };
}
