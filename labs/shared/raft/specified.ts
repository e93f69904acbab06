/** Each lab has one scenario that is checked against the TLA+ specification. */
import type { Scenario } from '../../../grader/index.ts';
import { inTurns } from '../../clusters.ts';
import { type ScenarioDefaults, scenarios } from '../../scenarios.ts';

/**
 * Returns a lab's `allowed-steps` scenario. Each seed replays one of the lab's other scenarios.
 *
 * @param numbers - Scenarios of the lab with short runs, in which a server handles many different inputs.
 */
export function specified(
  { id, points }: Pick<Scenario, 'id' | 'points'>,
  numbers: readonly number[],
  others: readonly Scenario[],
): readonly Scenario[] {
  const [lab] = id.split('.');
  const runs = numbers.map((number) => `${lab}.${number}`);
  const played = others.filter((scenario) => runs.includes(scenario.id));
  const defaults: ScenarioDefaults = {
    kind: 'safety',
    points,
    seeds: played.length,
    sometimes: [],
    setup: (random, seed) => inTurns(played, seed).setup(random, seed),
  };
  const extensions =
    lab === '2F' || lab === '2G'
      ? 'Pre-votes, transfers and changes of the voters must follow their rules, too.'
      : 'Extensions such as a pre-vote are allowed.';
  return scenarios(defaults, {
    [id]: {
      name: 'allowed-steps',
      title: 'The specification allows every step of a server',
      story: `Each seed plays one of the scenarios ${runs.join(', ')} again. This time, only the specification of Raft judges
        the run. It compares each step of a server with the rules of Figure 2: the state before, the input, the state
        after, and the messages. So it also finds mistakes that do no harm in these runs. ${extensions}`,
      isSpecified: true,
      play: (world) => inTurns(played, world.seed).play(world),
    },
  });
}
