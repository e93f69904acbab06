/** Scenarios of labs 2A to 2E, played on the export `extended`. A layer can break what the plain Raft does correctly. */
import type { Scenario } from '../../../grader/index.ts';
import { inTurns } from '../../clusters.ts';
import { labs } from '../../index.ts';
import { scenarios } from '../../scenarios.ts';

/**
 * Returns a scenario of which each seed plays one earlier scenario.
 *
 * @param numbers - The scenarios by lab. They are short, and test what layers touch: timers, terms, votes, restarts.
 */
export function earlier(
  { id, name, title }: Pick<Scenario, 'id' | 'name' | 'title'>,
  numbers: Readonly<Record<string, readonly number[]>>,
): readonly Scenario[] {
  const ids = Object.entries(numbers).flatMap(([lab, some]) => some.map((one) => `${lab}.${one}`));
  const all = labs.flatMap((lab) => lab.scenarios);
  const played = ids.flatMap((one) => all.filter((scenario) => scenario.id === one));
  if (played.length < ids.length) throw new Error(`${id} names a scenario that no lab has`);
  const setup: Scenario['setup'] = (random, seed) => inTurns(played, seed).setup(random, seed);
  return scenarios(
    { kind: 'liveness', points: 1, seeds: played.length, sometimes: [], setup },
    {
      [id]: {
        name,
        title,
        story: `The seeds play these scenarios in turn, on your Raft with its layers: ${ids.join(', ')}. If the plain
          Raft passes the same scenario in its own lab, look for the bug in a layer.`,
        play(world) {
          const scenario = inTurns(played, world.seed);
          world.record(`This run is scenario ${scenario.id}: ${scenario.title}`);
          scenario.play(world);
        },
      },
    },
  );
}
