/** `raft-lab spec prove`: proves that the core of Raft is safe, and checks its link to `Raft.tla`. */
import type { CommandUnknownOpts } from '@commander-js/extra-typings';
import { UsageError } from '../command-line.ts';
import { inKit } from '../places.ts';
import type { SpecOptions } from './check-models.ts';

/** @param checker - Returns the options of `spec`, for the models of the link. */
export function addProve(program: CommandUnknownOpts, checker: () => SpecOptions): void {
  program
    .command('prove')
    .description('Prove that Core.tla is safe for any size, and check that Raft.tla implements it.')
    .option('--folder <folder>', 'folder that contains the specification', inKit('spec'))
    .option('--smt <file>', 'only write the obligations in SMT-LIB, for another solver')
    .addHelpText(
      'after',
      `
Examples:
  npx raft-lab spec prove
  npx raft-lab spec prove --smt proof.smt2 && cvc5 --full-saturate-quant proof.smt2`,
    )
    .action(async ({ folder: own, smt }, command) => {
      if (checker().simulate) {
        throw new UsageError('spec prove must search its models in full. Leave out --simulate.');
      }
      const { checkProof, writeObligations } = await import('./check-proof.ts');
      // `spec --folder mine prove` must not prove the kit's own folder.
      const folder = command.getOptionValueSource('folder') === 'cli' ? own : checker().folder;
      if (smt === undefined) process.exitCode = await checkProof({ ...checker(), folder });
      else await writeObligations(folder, smt);
    });
}
