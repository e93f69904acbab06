/**
 * Copies of the folder `spec` from before release 0.7.0.
 *
 * Such a copy has no `steps.json`, and its models have no goals for new steps. The kit adds new steps to the one relation
 * that these models followed, sets no goals, and refuses no step.
 */
import type { Relation } from './steps.ts';

/** The row that `steps.json` would have in such a copy. */
export const OLD_RELATION: Relation = {
  modules: ['Raft'],
  through: ['Next'],
  listedIn: 'MCRaft',
  slot: { name: 'NewActions', model: 'MCWide' },
  steps: [
    '\\E i \\in Server : ElectionTimeout(i)',
    '\\E i \\in Server : HeartbeatTimeout(i)',
    '\\E i \\in Server, v \\in Value : ClientRequest(i, v)',
    '\\E i \\in Server : Restart(i)',
    '\\E i \\in Server : \\E index \\in 1..LastIndex(State(i)) : TakeSnapshot(i, index)',
    '\\E i \\in Server, servers \\in SUBSET Server : ChangeServers(i, servers)',
    '\\E m \\in messages : Handle(m)',
    '\\E m \\in messages : Lose(m)',
  ],
};

/** @param read - Returns the text of a module, which is empty if the copy lacks it. */
export function isOldCopy(read: (name: string) => string): boolean {
  const model = read('MCRaft');
  return model !== '' && !/\bNewGoals\b/.test(model);
}
