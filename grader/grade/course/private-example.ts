/**
 * The file of private scenarios that `course init` writes. `cli/course-check.system.test.ts` plays it on all
 * correct Rafts.
 */

export function examplePrivateScenarios(lab: string): string {
  return `/** Private scenarios of lab ${lab}. Test them with: npx raft-lab course check */
import { aLeader, cluster, replaceLeader, type Scenario } from 'raft-lab-kit/scenario';

const oldLeaderReturns: Scenario = {
  id: '${lab}.P1',
  name: 'old-leader-returns',
  title: 'A partitioned leader is replaced, and steps down when it returns',
  story: 'The leader of five servers is partitioned. When it returns, it must learn the newer term.',
  kind: 'liveness',
  points: 5,
  seeds: 3,
  sometimes: ['reelected'],
  setup: cluster(5),
  play(world) {
    const old = aLeader(world);
    const { currentTerm } = world.state(old);
    replaceLeader(world, old);
    world.network.heal();
    world.expect(\`\${old} learns a newer term\`, () => world.state(old).currentTerm > currentTerm);
  },
};

export const scenarios: readonly Scenario[] = [oldLeaderReturns];
`;
}
