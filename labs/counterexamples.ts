/**
 * The model checker's counterexamples, replayed as tests for any Raft.
 *
 * Each specification in `spec/weakenings` has one rule of Raft that is broken on purpose. The model checker finds the
 * shortest run in which that specification violates a guarantee of Raft. `counterexamples.json` has these runs as
 * schedules, written by `npx raft-lab spec --as-scenario`. Each lab plays the schedules that need only the parts of
 * Raft built so far.
 */
import type { Counterexample, Random, Scenario, Setup } from '../grader/index.ts';
import { aLeader, inTurns } from './clusters.ts';
import remarks from './counterexample-remarks.json' with { type: 'json' };
import found from './counterexamples.json' with { type: 'json' };
import { journal } from './journal.ts';
import { type ScenarioDefaults, scenarios } from './scenarios.ts';

/** The counterexamples for all labs, in the order of the weakenings. */
export const allCounterexamples = found as readonly Counterexample[];

/** The original wording of stories that were edited later. A remark is part of the run's hash, so it must not change. */
export const REMARKS: Readonly<Record<string, string>> = remarks;

/**
 * Returns a lab's `counterexamples` scenario. Each seed plays one schedule of this lab; then the network works again,
 * and the cluster must make progress.
 */
export function counterexamples({
  id,
  ...more
}: Pick<Scenario, 'id' | 'points' | 'sometimes'>): readonly Scenario[] {
  const own = allCounterexamples.filter(({ lab }) => id.startsWith(lab));
  const setup = (_random: Random, seed: number) => setupOf(inTurns(own, seed));
  const defaults: ScenarioDefaults = { kind: 'safety', seeds: own.length, setup, ...more };
  return scenarios(defaults, {
    [id]: {
      name: 'counterexamples',
      title: 'Servers break no rule in runs that expose known Raft bugs',
      story: `The kit has specifications of Raft with one broken rule each. For each of them, a model checker found the
        shortest run that breaks a guarantee of Raft. Each seed plays one of these runs: messages arrive and timers fire
        in exactly the same order. A remark near the start of the trace describes the mistake that the run tests. Then
        the network works again, and the cluster must make progress.`,
      play(world) {
        const { name, story, lab, schedule } = inTurns(own, world.seed);
        world.record(`${name}: ${REMARKS[name] ?? story}`);
        const taken = world.follow(schedule.steps);
        world.record(`${taken} of ${schedule.steps.length} steps took place`);
        world.network.weather({ delay: [1, 10] });
        if (lab === '2A') aLeader(world);
        else world.agree('at last', { count: lab === '2E' ? 1 : schedule.initial.length });
      },
    },
  });
}

/** The cluster of a schedule. Messages take no time, because the schedule says when they arrive. */
function setupOf({ schedule: { servers, initial }, lab }: Counterexample): Setup {
  const setup: Setup = { servers, initial, weather: { delay: [0, 0] } };
  return lab === '2D' || lab === '2E' ? { ...setup, service: { machine: journal } } : setup;
}
