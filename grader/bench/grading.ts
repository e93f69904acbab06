/** Compares the costs of gradings and of `kit students` with those in another clone of the kit. The two take turns. */
import { spawnSync } from 'node:child_process';
import { existsSync } from 'node:fs';
import { join } from 'node:path';
import { UsageError } from '../cli/command-line.ts';
import { temporaryFolder } from '../sandbox/process/cleanup.ts';
import { type Cost, costOf } from './cost.ts';
import { median } from './median.ts';

const ROUNDS = 5;
export const COMMAND = 'grader/cli/raft-lab.mjs';

/** Throws a {@link UsageError} unless the folder is an installed clone. */
export function requireClone(folder: string): void {
  if (![COMMAND, 'reference'].every((path) => existsSync(join(folder, path)))) {
    throw new UsageError(`${folder} is not a clone of the kit with ${COMMAND} and reference/.`);
  }
  if (!existsSync(join(folder, 'node_modules'))) {
    throw new UsageError(`The clone in ${folder} is not installed. Run npm ci there.`);
  }
}

export const GO_SOLUTION = 'labs/solutions/go';
const IN_GO = 'a whole grading in Go';

/** The commands that users wait for. `kit students` needs a new folder each time. */
const COMPARED: Readonly<Record<string, () => readonly string[]>> = {
  'one run': () => ['grade', 'reference', '--scenario', '2A.1', '--seeds', '1'],
  'a whole grading': () => ['grade', 'reference'],
  [IN_GO]: () => ['grade', GO_SOLUTION],
  'kit students': () => ['kit', 'students', '--out', temporaryFolder()],
};

/** Yields a line for each round of a command, and then its median ratio. */
export async function* compareGradings(own: string, other: string): AsyncGenerator<string> {
  // Warms up both clones, because each builds its commands at their first use.
  for (const clone of [other, own]) await gradeReference(clone, ['--scenario', '2A.1']);
  const hasGo = existsSync(join(other, GO_SOLUTION)) && spawnSync('go', ['version']).status === 0;
  for (const [name, args] of Object.entries(COMPARED)) {
    if (name === IN_GO && !hasGo) continue;
    const ratios: number[] = [];
    for (let round = 1; round <= ROUNDS; round++) {
      const theirs = (await costIn(other, args())).processor;
      const ours = (await costIn(own, args())).processor;
      ratios.push(ours / theirs);
      yield line(ours / theirs, `round ${round} (${ours.toFixed(2)} s / ${theirs.toFixed(2)} s)`);
    }
    const ratio = median(ratios, (value) => value);
    yield line(
      ratio,
      `${name}: processor time of all processes, this clone / ${other}, the median`,
    );
  }
  yield* compareLabs(own);
}

/** Yields the processor time of labs 2F and 2G, relative to lab 2E. These optional labs should cost no more than 2E. */
async function* compareLabs(clone: string): AsyncGenerator<string> {
  const cost = async (lab: string): Promise<number> =>
    (await gradeReference(clone, ['--lab', lab])).processor;
  for (const lab of ['2F', '2G']) {
    const ratios: number[] = [];
    while (ratios.length < ROUNDS) ratios.push((await cost(lab)) / (await cost('2E')));
    yield line(
      median(ratios, (value) => value),
      `processor time of lab ${lab} / lab 2E, the median`,
    );
  }
}

/** Formats a line of the output: a right-aligned figure, and what it means. */
export function line(figure: number, what: string): string {
  return `${figure.toFixed(2).padStart(8)}  ${what}`;
}

function gradeReference(clone: string, options: readonly string[]): Promise<Cost> {
  return costIn(clone, ['grade', 'reference', ...options]);
}

/** Runs `raft-lab` in a clone, and returns its costs. Throws if it fails, because the time would then mean nothing. */
export async function costIn(clone: string, args: readonly string[]): Promise<Cost> {
  const cost = await costOf(process.execPath, [COMMAND, ...args], clone);
  if (!cost.failed) return cost;
  const end = cost.output.trimEnd().split('\n').slice(-10).join('\n');
  throw new UsageError(`raft-lab ${args.join(' ')} fails in ${clone}:\n${end}`);
}
