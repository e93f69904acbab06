/** The last lines of `raft-lab lab` after full points: the Raft's costs, and the way to the model solution. */
import { existsSync } from 'node:fs';
import { codeIn } from '../../grade/code.ts';
import { compareCosts, costLines } from '../../practice/round/costs.ts';
import { doneLabs } from '../../practice/round/results.ts';
import type { LabRound } from '../../practice/round/round.ts';
import { LEARNER_MARK } from '../../publish/handout/prebuilt.ts';
import { fileOf, type Lab } from '../../run/lab.ts';
import { inKit } from '../places.ts';

/**
 * Returns no lines unless a lab is done. If several are, the lines are about the last.
 *
 * @param isLearners - True in a learner's own folder. In a course, the instructor decides when to release a solution.
 */
export async function leftToLearn(
  round: LabRound,
  isLearners = existsSync(inKit(LEARNER_MARK)),
): Promise<readonly string[]> {
  const lab = doneLabs(round.results).at(-1);
  if (lab === undefined) return [];
  const costs = costLines(lab, await compareCosts(lab, (job) => round.doJob(lab, job)));
  const solution = isLearners ? solutionLines(lab, round.results.folder) : [];
  return [costs, solution].flatMap((lines) => (lines.length === 0 ? [] : ['', ...lines]));
}

function solutionLines(lab: Lab, folder: string): readonly string[] {
  const option = codeIn(folder, fileOf(lab)).language.id === 'go' ? ' --language go' : '';
  return [
    `To compare your code with the model solution, run this in a clone of the kit: npx raft-lab kit solution ${lab.id}${option}`,
  ];
}
