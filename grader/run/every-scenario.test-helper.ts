/**
 * Plays every scenario of every lab on the reference. Neither this module nor its imports need Node, so it also runs in
 * a browser.
 */
import { labs } from '../../labs/index.ts';
import { raft } from '../../reference/raft.ts';
import { RunHash } from '../trace/hash.ts';
import { play } from './play.ts';
import type { Subject } from './subject.ts';

const reference: Subject = {
  boot: () => ({ raft, beginCall: () => 0, endCall() {} }),
  explain(thrown) {
    throw thrown;
  },
};

/**
 * Returns the hash of each run by its name, such as `2A.3 seed 1`, or the verdict if the run failed.
 *
 * @param every - Plays every Nth scenario: 1 means all.
 */
export function hashesOfRuns(every: number, seedsPerScenario: number): Record<string, string> {
  const hashes: Record<string, string> = {};
  for (const { scenarios, properties } of labs) {
    for (const scenario of scenarios.filter((_, at) => at % every === 0)) {
      for (let seed = 1; seed <= Math.min(seedsPerScenario, scenario.seeds); seed += 1) {
        const result = play({ scenario, seed, subject: reference, properties, record: true });
        const hash = new RunHash();
        for (const event of result.recording?.events ?? []) hash.add(event);
        const passed = result.verdict === 'passed';
        hashes[`${scenario.id} seed ${seed}`] = passed ? hash.digest() : result.verdict;
      }
    }
  }
  return hashes;
}
