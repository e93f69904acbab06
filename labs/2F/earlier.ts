/** Scenarios of labs 2A to 2E, played on the export `extended`. A layer can break what the plain Raft does correctly. */
import type { Scenario } from '../../grader/index.ts';
import { inTurns } from '../clusters.ts';
import { labs } from '../index.ts';
import { scenarios } from '../scenarios.ts';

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

export const earlierLabs: readonly Scenario[] = [
  ...earlier(
    { id: '2F.40', name: 'earlier-elections', title: 'The layers keep the rules of elections' },
    {
      '2A': [
        6, 7, 8, 9, 10, 13, 16, 17, 18, 19, 20, 21, 22, 23, 24, 25, 26, 27, 28, 30, 31, 36, 37, 38,
      ],
    },
  ),
  ...earlier(
    {
      id: '2F.41',
      name: 'earlier-logs',
      title: 'The layers keep the rules of logs, restarts and snapshots',
    },
    {
      '2B': [16, 28, 29, 41, 42, 43, 53, 56, 57, 58, 60, 62],
      '2C': [5, 15, 16, 22, 23, 25, 27, 31, 32, 36, 40],
      '2D': [7, 10, 16, 17, 20, 21, 26, 27, 39, 45, 48, 51],
    },
  ),
  ...earlier(
    { id: '2F.42', name: 'earlier-changes', title: 'The layers keep the rules of membership' },
    { '2E': [3, 7, 10, 14, 15, 16, 17, 18, 22, 24, 25, 32, 34, 35, 38, 40, 41, 44, 46] },
  ),
];
