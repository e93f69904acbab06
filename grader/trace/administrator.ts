/** The administrator of labs 2F and 2G: a puppet outside the cluster, which asks for transfers and reconfigurations. */
import type { Named } from '../../skeleton/contract/extensions.ts';
import type { Custom, Message, ServerId } from '../../skeleton/contract/index.ts';
import type { RunInfo } from './event.ts';

export const ADMINISTRATOR: ServerId = 'admin';

type RunRoles = Pick<RunInfo, 'puppets'> & Partial<RunInfo>;

/**
 * True for a run that plays the export `extended` of a submission, and gives the names in `contract/extensions.ts` their
 * meaning. In other runs, a submission may use these names for its own purposes.
 */
export function isExtended(run: RunRoles): boolean {
  return run.extended ?? hasAdministrator(run);
}

export function hasAdministrator({ puppets, initial }: RunRoles): boolean {
  return puppets.includes(ADMINISTRATOR) && !initial?.includes(ADMINISTRATOR);
}

/** Selects the export of a run. It leaves out a field that has its default, so that earlier kits can read the run. */
export function withExport(run: RunInfo, extended: boolean | undefined): RunInfo {
  return extended === undefined || extended === isExtended(run) ? run : { ...run, extended };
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
