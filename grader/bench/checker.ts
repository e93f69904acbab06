/** Compares the kit's own checker with TLC, which gets one worker. Runs the two alternately, as separate processes. */
import { resolve } from 'node:path';
import { endingOf } from '../formal/tla/tlc/ending.ts';
import { countsOf } from '../formal/tla/tlc/messages.ts';
import { modelJob } from '../formal/tla/tlc/models.ts';
import { javaArguments, layOut } from '../formal/tla/tlc/run.ts';
import { type Cost, costOf } from './cost.ts';
import { median } from './median.ts';

/** The locations of the specification and of TLC. */
interface Places {
  /** The folder with the specification. */
  readonly spec: string;
  readonly jar: string;
  /** The folder in which TLC runs. */
  readonly out: string;
}

const ROUNDS = 3;
/** Captures the number of states from our checker's last line of progress, which has ` 1234 distinct, 0 left`. */
const DISTINCT_STATES = / (\d+) distinct, 0 left/;
/** The arguments for Node.js that start our checker. */
const OURS = ['grader/cli/raft-lab.mjs', 'spec', '--states', '100000000'];

/** Checks a model with both, and yields their times and numbers of states. Throws if one of them finds an error. */
export async function* measureChecker(name: string, places: Places): AsyncGenerator<string> {
  const job = await modelJob(places.spec, name);
  const folder = resolve(places.out, name);
  await layOut(places.spec, folder, job);
  const java = javaArguments(job, { jar: places.jar, workers: 1 });
  const rounds: { readonly tlc: Cost; readonly ours: Cost }[] = [];
  for (let round = 0; round < ROUNDS; round++) {
    const tlc = await costOf('java', java, folder);
    const ours = await costOf(process.execPath, [...OURS, name], '.');
    rounds.push({ tlc, ours });
    const states = [countsOf(tlc.output)?.distinct, DISTINCT_STATES.exec(ours.output)?.[1]];
    if (endingOf(tlc.output).kind !== 'holds' || !ours.output.includes('All properties hold.')) {
      throw new Error(`${name} does not hold:\n${tlc.output}\n${ours.output}`);
    }
    if (round === 0) yield `${name}, distinct states of TLC / ours: ${states.join(' / ')}`;
  }
  for (const [what, field, digits] of ROWS) {
    const { tlc, ours } = median(rounds, (round) => round.tlc[field] / round.ours[field]);
    const ratio = (tlc[field] / ours[field]).toFixed(1).padStart(8);
    const format = (cost: Cost) => cost[field].toFixed(digits);
    yield `${ratio}  ${what}, TLC / ours (${format(tlc)} / ${format(ours)})`;
  }
}

/** The rows of the output: a label, the field of the cost, and the number of decimals. */
const ROWS = [
  ['seconds until the verdict', 'seconds', 2],
  ['seconds of processor time', 'processor', 2],
  ['MB of memory at the peak', 'memory', 0],
] as const;
