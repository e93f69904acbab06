/** `raft-lab spec prove`: proves that the core of Raft is safe, and that `Raft.tla` implements it. */
import type { CommandUnknownOpts } from '@commander-js/extra-typings';
import { UsageError } from '../command-line.ts';
import { inKit } from '../places.ts';
import type { SpecOptions } from './check-models.ts';

/** @param checker - Returns the options of `spec`, for the models of the link. */
export function addProve(program: CommandUnknownOpts, checker: () => SpecOptions): void {
  program
    .command('prove')
    .description('Prove that Raft.tla is safe for any size.')
    .option('--folder <folder>', 'folder that contains the specification', inKit('spec'))
    .option(
      '--extensions',
      'also prove RaftSteady.tla, RaftJoint.tla and RaftDisk.tla, which takes much longer',
      false,
    )
    .option('--smt <file>', 'only write the obligations in SMT-LIB, for another solver')
    .addHelpText(
      'after',
      `
Examples:
  npx raft-lab spec prove
  npx raft-lab spec prove --smt proof.smt2 && cvc5 --full-saturate-quant --rlimit-per=2000000 proof.smt2`,
    )
    .action(async ({ folder: ownFolder, extensions, smt }, command) => {
      if (checker().simulate) {
        throw new UsageError('spec prove must search its models in full. Leave out --simulate.');
      }
      const { checkProof, writeObligations } = await import('./check-proof.ts');
      // `spec --folder mine prove` must not prove the kit's own folder.
      const folder =
        command.getOptionValueSource('folder') === 'cli' ? ownFolder : checker().folder;
      if (smt === undefined)
        process.exitCode = await checkProof({ ...checker(), folder }, extensions);
      else await writeObligations(folder, extensions, smt);
    });
}
