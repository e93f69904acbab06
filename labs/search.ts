/** The last scenario of each lab looks for bugs that no other scenario was written for. */
import type { Feature, Scenario } from '../grader/index.ts';
import { type ScenarioDefaults, scenarios } from './scenarios.ts';
import { anyClusterFor, playTimedRun } from './timed-run.ts';

/** Returns a lab's `search` scenario. It uses only the lab's features. */
export function search(id: string, features: readonly Feature[]): readonly Scenario[] {
  const defaults: ScenarioDefaults = {
    kind: 'safety',
    points: 10,
    seeds: 1,
    sometimes: ['elected'],
    setup: anyClusterFor(features),
  };
  return scenarios(defaults, {
    [id]: {
      name: 'search',
      title: 'A search finds no run that breaks a rule or stalls the cluster',
      story: `The grader tries many short random runs with the faults of this lab. After each run the faults end, and the
        cluster must make progress again: first a bare majority, then all servers. A long random run with real timers
        follows. Whenever its faults end, the cluster must agree on a leader and keep it.`,
      play: (world) => playTimedRun(world, features),
    },
  });
}
