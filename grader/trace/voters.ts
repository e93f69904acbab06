/** Voters, learners and joint configurations (lab 2G), as checkers, reports and pictures read them. */
import type { Configuration } from '../../skeleton/contract/extensions.ts';
import type { ServerId } from '../../skeleton/contract/index.ts';
import { isExtended } from './administrator.ts';
import type { RunInfo } from './event.ts';

/** One list of voters, or the old and the new one. A decision needs a majority of each. */
export type VoterLists = readonly (readonly ServerId[])[];

/** The voters of a configuration. A submission's own field `voters`, in another run or another shape, means nothing. */
export function votersOf(
  { servers, voters }: Configuration,
  run: Pick<RunInfo, 'puppets'>,
): VoterLists {
  return voters !== undefined && isExtended(run) && areLists(voters) ? voters : [servers];
}

/** The first list of which the supporters are no majority, if there is one. */
export function unconvinced(
  voters: VoterLists,
  supporters: readonly ServerId[],
): readonly ServerId[] | undefined {
  return voters.find(
    (list) => 2 * list.filter((id) => supporters.includes(id)).length <= list.length,
  );
}

/** The servers of a configuration by their part in it. Empty if all vote in one list, or if `voters` is malformed. */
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

/** `learner`, or the only half of a joint configuration in which a server votes. `null` for any other server. */
export function standingOf(
  server: ServerId,
  members: readonly ServerId[],
  voters: VoterLists,
): 'learner' | 'old voter' | 'new voter' | null {
  const [isOld, isNew = isOld] = voters.map((list) => list.includes(server));
  if (isOld !== isNew) return isOld ? 'old voter' : 'new voter';
  return !isOld && members.includes(server) ? 'learner' : null;
}

function areLists(voters: unknown): boolean {
  const isList = (list: unknown): boolean =>
    Array.isArray(list) && list.every((id) => typeof id === 'string');
  return Array.isArray(voters) && voters.length > 0 && voters.every(isList);
}
