/**
 * The program that `levels.ts` starts at each sandbox level. It plays a sample of the scenarios on a Raft, and prints
 * the time per event as JSON.
 */
import { readFileSync } from 'node:fs';
import { labs } from '../../labs/index.ts';
import { play } from '../run/play.ts';
import type { Bundle } from '../sandbox/compile/bundle.ts';
import { lockDown } from '../sandbox/load/compartment.ts';
import { load } from '../sandbox/load/load.ts';

/** The standard input of the process. */
export interface Order {
  readonly bundle: Bundle;
  /** True from level `ses` on, where the Raft runs with frozen built-in objects. */
  readonly confined: boolean;
}

/** The time per event at one level, in microseconds. */
export interface Pace {
  /** Processor time of this process. */
  readonly user: number;
  /** Elapsed time. */
  readonly wall: number;
}

/** The number of times that the sample is played before the measurement and during it. */
const WARM_UP = 1;
const TIMES = 2;
const SEEDS = [1, 2, 3];

/** Every fifth scenario of every lab. */
const sample = labs.flatMap(({ scenarios, properties }) =>
  scenarios.filter((_, at) => at % 5 === 0).map((scenario) => ({ scenario, properties })),
);

const STANDARD_INPUT = 0;
const { bundle, confined } = JSON.parse(readFileSync(STANDARD_INPUT, 'utf8')) as Order;
if (confined) await lockDown();
const subject = load(bundle, { confined });
playSample(WARM_UP);
const from = { wall: performance.now(), user: process.cpuUsage().user };
const events = playSample(TIMES);
const pace: Pace = {
  user: (process.cpuUsage().user - from.user) / events,
  wall: ((performance.now() - from.wall) * 1000) / events,
};
process.stdout.write(JSON.stringify(pace));

/** Returns the number of events. */
function playSample(times: number): number {
  let played = 0;
  for (let time = 0; time < times; time++) {
    for (const { scenario, properties } of sample) {
      for (const seed of SEEDS) {
        const result = play({ scenario, seed, subject, properties });
        if (result.verdict !== 'passed') throw new Error(`${scenario.id}: ${result.text}`);
        played += result.events;
      }
    }
  }
  return played;
}
