/**
 * Measures how long a student waits until `raft-lab lab` reports the first failure of a wrong Raft. This clone of the
 * kit and another one take turns, and the output is the ratio of their times.
 */

import { UsageError } from '../cli/command-line.ts';
import { habits } from '../mutants/habits.ts';
import { change } from '../mutants/mutant.ts';
import { mutants } from '../mutants/mutants.ts';
import { type Cost, costOf } from './cost.ts';
import { COMMAND, line } from './grading.ts';
import { median } from './median.ts';
import { writeRaft } from './watch.ts';

/** Three harmless mistakes, which the Raft `three-habits` makes together. */
const HABITS = ['old-term-in-reply', 'loser-drops-own-vote', 'role-before-term'];

/**
 * The wrong Rafts, each as edits to the reference: three common mistakes that make runs slow, two unfinished designs,
 * and every sixteenth mutant of labs 2A to 2E.
 */
const RAFTS = [
  {
    id: 'equal-timeouts',
    lab: '2A',
    edits: [change.timing('Math.floor(env.random() * spreadMs)', '0 * spreadMs')],
  },
  { id: 'heartbeat-1ms', lab: '2A', edits: [change.timing('IntervalMs = 50;', 'IntervalMs = 1;')] },
  {
    id: 'endless-loop',
    lab: '2B',
    edits: [change.commit('<= commitIndex; index += 1', '<= commitIndex; index += 0')],
  },
  {
    id: 'three-habits',
    lab: '2B',
    edits: habits.flatMap(({ id, edits }) => (HABITS.includes(id) ? edits : [])),
  },
  {
    id: 'half-written',
    lab: '2B',
    edits: [change.commit('isNew && ownTerm ? N : s.commitIndex', 's.commitIndex')],
  },
  ...mutants.filter(({ lab }) => lab <= '2E').filter((_, at) => at % 16 === 0),
];

/** Yields a line for each Raft, and then the ratios of the medians and of the longest waits. */
export async function* compareWaits(own: string, other: string): AsyncGenerator<string> {
  const waits: { readonly theirs: Cost; readonly ours: Cost }[] = [];
  for (const raft of RAFTS) {
    // There is only one worker. A second one would run a search meanwhile, whose processor time is no part of the wait.
    const args = ['--jobs', '1', '--folder', writeRaft(raft)];
    // Warms up both clones, because each builds its commands at their first use.
    if (waits.length === 0)
      for (const clone of [other, own]) await waitIn(clone, raft.lab, [...args, '--test', '2A.1']);
    const [theirs, ours] = [await waitIn(other, raft.lab, args), await waitIn(own, raft.lab, args)];
    waits.push({ theirs, ours });
    yield ratioLine(ours.processor, theirs.processor, `${raft.lab} ${raft.id}, processor time`);
  }
  for (const [field, name] of [
    ['seconds', 'by the clock'],
    ['processor', 'in processor time'],
  ] as const) {
    const ours = waits.map((wait) => wait.ours[field]);
    const theirs = waits.map((wait) => wait.theirs[field]);
    yield ratioLine(
      median(ours, (time) => time),
      median(theirs, (time) => time),
      `the median wait ${name}, this clone / ${other}`,
    );
    yield ratioLine(Math.max(...ours), Math.max(...theirs), `the longest wait ${name}`);
  }
}

function ratioLine(ours: number, theirs: number, what: string): string {
  return line(ours / theirs, `${what} (${ours.toFixed(1)} s / ${theirs.toFixed(1)} s)`);
}

/** Runs `raft-lab lab` in a clone until it begins to report a failure. Returns the costs up to then. */
async function waitIn(clone: string, lab: string, options: readonly string[]): Promise<Cost> {
  const args = ['lab', lab, ...options];
  // Clones may word the report differently. In all of them, it is the first output with an id such as `2A.3`.
  const report = `${lab}.`;
  const cost = await costOf(process.execPath, [COMMAND, ...args], clone, report);
  if (cost.output.includes(report)) return cost;
  throw new UsageError(
    `raft-lab ${args.join(' ')} reports no failure in ${clone}:\n${cost.output}`,
  );
}
