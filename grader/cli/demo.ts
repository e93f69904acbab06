/** `raft-lab demo`: grades the reference and the untouched skeleton. */
import { mkdir } from 'node:fs/promises';
import type { CommandUnknownOpts } from '@commander-js/extra-typings';
import { DEFAULT_LEVEL } from '../sandbox/level.ts';
import type { Selection } from './common/selection.ts';
import { inKit } from './places.ts';

export function addDemo(program: CommandUnknownOpts): void {
  program
    .command('demo', { hidden: true }) // npm run demo
    .description('Grade the reference and the empty skeleton.')
    .action(async () => {
      const { gradeSubmission } = await import('./submission/grade-submission.ts');
      console.log(
        'Grading two Rafts on a simulated network: the reference, then the skeleton in lab 2A.\n',
      );
      await mkdir(inKit('out'), { recursive: true });
      const grade = (name: string, selection: Selection = {}) =>
        gradeSubmission(inKit(name), {
          ...selection,
          seed: 1,
          sandbox: DEFAULT_LEVEL,
          failures: 2,
          json: inKit(`out/${name}.json`),
          audience: 'student',
        });
      const reference = await grade('reference');
      console.log();
      const skeleton = await grade('skeleton', { lab: ['2A'] });
      console.log(
        `\nThe results are in ${inKit('out/reference.json')} and ${inKit('out/skeleton.json')}.`,
      );
      console.log(`\nA wrong Raft as a picture, for your browser: ${await pictureOfWrongRaft()}`);
      process.exitCode = reference.earned === reference.points && skeleton.earned === 0 ? 0 : 1;
    });
}

/**
 * Saves the shortest run in which a Raft commits entries from older terms by counting replicas, and returns the path of
 * its picture.
 */
async function pictureOfWrongRaft(): Promise<string> {
  const { flightOfMutant, runOf } = await import('../site/chapters/runs.ts');
  const { mutants } = await import('../mutants/mutants.ts');
  const { savePicture } = await import('./common/picture.ts');
  const mutant = mutants.find(({ id }) => id === 'commits-older-terms-by-counting');
  if (mutant === undefined) throw new Error('the wrong Raft is missing');
  const flight = flightOfMutant(mutant, await runOf(mutant));
  return savePicture({ ...flight, title: 'A wrong Raft' }, inKit('out/wrong-raft.html'));
}
