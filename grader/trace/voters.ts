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

function areLists(voters: unknown): boolean {
  const isList = (list: unknown): boolean =>
    Array.isArray(list) && list.every((id) => typeof id === 'string');
  return Array.isArray(voters) && voters.length > 0 && voters.every(isList);
}
