/**
 * Reads the voters of a configuration, for checkers, reports and pictures.
 *
 * Usually all `servers` of a configuration vote. In lab 2G, its field `voters` has one list of voters, or, in a joint
 * configuration, the old and the new list. A server in no list is a learner: it gets entries, but does not vote.
 */
import type { Configuration } from '../../skeleton/contract/extensions.ts';
import type { ServerId } from '../../skeleton/contract/index.ts';
import { isExtended } from './administrator.ts';
import type { RunInfo } from './event.ts';

/** One list of voters, or the old and the new one. A decision needs a majority of each. */
export type VoterLists = readonly (readonly ServerId[])[];

/**
 * Returns the lists of voters. The field `voters` counts only if it is well-formed and the run uses the export
 * `extended`; elsewhere a submission may use that name for itself. Without it, all servers vote.
 */
export function votersOf(
  { servers, voters }: Configuration,
  run: Pick<RunInfo, 'puppets'>,
): VoterLists {
  const hasValidVoters = voters !== undefined && isExtended(run) && areLists(voters);
  return hasValidVoters ? voters : [servers];
}

/** Returns the first list of voters in which the supporters are no majority; `undefined` if they win in every list. */
export function unconvinced(
  voters: VoterLists,
  supporters: readonly ServerId[],
): readonly ServerId[] | undefined {
  return voters.find((list) => {
    const support = list.filter((id) => supporters.includes(id)).length;
    return support <= list.length / 2;
  });
}

/**
 * Groups the servers for display, as in `old voters`, `new voters` and `learners`. Returns no groups if all servers
 * vote in one list, or if `voters` is malformed.
 */
export function partsOf({ servers, voters = [] }: Configuration): readonly ConfigurationPart[] {
  if (!areLists(voters) || voters.length > 2) return [];
  const learners = servers.filter((id) => !voters.flat().includes(id));
  const [old = [], next] = voters;
  const parts: ConfigurationPart[] =
    next === undefined
      ? [['voters', old]]
      : [
          ['old voters', old],
          ['new voters', next],
        ];
  if (learners.length > 0) parts.push([learners.length === 1 ? 'learner' : 'learners', learners]);
  return parts.length > 1 ? parts : [];
}

type ConfigurationPart = readonly [name: string, servers: readonly ServerId[]];

/**
 * Returns a label for a member that is not an ordinary voter: it is a learner, or it votes in only one list of a joint
 * configuration. Returns `null` for any other server.
 */
export function standingOf(
  server: ServerId,
  members: readonly ServerId[],
  voters: VoterLists,
): 'learner' | 'old voter' | 'new voter' | null {
  // A single list counts as both the old and the new one.
  const [isOld, isNew = isOld] = voters.map((list) => list.includes(server));
  if (isOld !== isNew) return isOld ? 'old voter' : 'new voter';
  return !isOld && members.includes(server) ? 'learner' : null;
}

function areLists(voters: unknown): boolean {
  const isList = (list: unknown): boolean =>
    Array.isArray(list) && list.every((id) => typeof id === 'string');
  return Array.isArray(voters) && voters.length > 0 && voters.every(isList);
}
