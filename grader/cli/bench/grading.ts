/** Compares the cost of a grading with that in another clone of the kit. The two take turns. */
import { existsSync } from 'node:fs';
import { join } from 'node:path';
import { UsageError } from '../command-line.ts';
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

/** Each clone grades its own reference in all labs. Yields a line for each round, and then the median ratio. */
export async function* compareGradings(own: string, other: string): AsyncGenerator<string> {
  // A clone builds its commands at their first use.
  for (const clone of [other, own]) await gradeReference(clone, ['--lab', '2A']);
  const ratios: number[] = [];
  for (let round = 1; round <= ROUNDS; round++) {
    const theirs = (await gradeReference(other)).processor;
    const ours = (await gradeReference(own)).processor;
    ratios.push(ours / theirs);
    yield line(ours / theirs, `round ${round} (${ours.toFixed(1)} s / ${theirs.toFixed(1)} s)`);
  }
  const ratio = median(ratios, (value) => value);
  yield line(ratio, `processor time of all processes, this clone / ${other}: the median`);
}

export function line(figure: number, what: string): string {
  return `${figure.toFixed(2).padStart(8)}  ${what}`;
}

/** A grading that failed may have ended early, so its time would mean nothing. */
export async function gradeReference(
  clone: string,
  options: readonly string[] = [],
): Promise<Cost> {
  const cost = await costOf(process.execPath, [COMMAND, 'grade', 'reference', ...options], clone);
  if (!cost.failed) return cost;
  const end = cost.output.trimEnd().split('\n').slice(-10).join('\n');
  throw new UsageError(`The reference in ${clone} does not pass its labs:\n${end}`);
}
