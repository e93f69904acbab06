/** Your own scenarios. The first one is given as an example; the handout (`README.md`) says what to do. */
import type { Rule, Scenario, World } from '../../grader/index.ts';
import type { ServerId } from '../../skeleton/contract/index.ts';
import { cluster } from '../clusters.ts';

/** The rule that the example checks: a name, a sentence, and where the paper states it. */
const oneLeaderATerm: Rule = {
  id: 'one-leader-a-term',
  sentence: 'At most one leader can be elected in a given term.',
  paper: '§5.2, Figure 3 "Election Safety"',
};

/** Remembers the leader of each term. The returned function describes a term with two leaders, or returns `null`. */
function leadersOf(world: World): () => string | null {
  const leaders = new Map<number, ServerId>();
  return () => {
    for (const server of world.servers) {
      const { role, currentTerm } = world.state(server);
      if (role !== 'leader') continue;
      const known = leaders.get(currentTerm);
      leaders.set(currentTerm, server);
      if (known !== undefined && known !== server) {
        return `${known} and ${server} both led term ${currentTerm}`;
      }
    }
    return null;
  };
}

const twoSides: Scenario = {
  id: 'T.1',
  name: 'two-sides',
  title: 'Four servers in two halves never have two leaders in one term',
  story:
    'Four servers are partitioned into two halves, again and again. Half of the servers is not a majority. A Raft that ' +
    'counts it as one elects a leader on each side.',
  kind: 'safety',
  points: 0,
  seeds: 5,
  sometimes: ['elected'],
  setup: cluster(4),
  play(world) {
    const { random, servers, network } = world;
    const twoLeaders = leadersOf(world);
    for (let round = 1; round <= 4; round += 1) {
      const order = random.shuffle(servers);
      network.partition(order.slice(0, 2), order.slice(2));
      world.watch(2_500, oneLeaderATerm, twoLeaders);
      network.heal();
      world.watch(2_500, oneLeaderATerm, twoLeaders);
    }
    world.agree('in the end all go on');
  },
};

/** The grader runs the scenarios in this list. */
export const scenarios: readonly Scenario[] = [twoSides];
