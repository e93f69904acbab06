/** The commands that need the reference or the sources, which the installed package does not have. */
import type { CommandUnknownOpts } from '@commander-js/extra-typings';
import { UsageError } from '../command-line.ts';

/** @param what - The subject of the sentence, such as a command. */
export function needsClone(what: string): UsageError {
  return new UsageError(
    `${what} needs the reference and the sources of the kit. The package leaves them out, so that students may have it.\n` +
      'Get the clone from the repository that this package came from, and run the command there:\n' +
      '  git clone <repository> raft-lab-kit\n  cd raft-lab-kit\n  npm ci',
  );
}

/** Adds commands that only say where they work, whatever their arguments. */
export function addCloneOnly(program: CommandUnknownOpts, names: readonly string[]): void {
  for (const name of names) {
    program
      .command(name, { hidden: true })
      .helpOption(false)
      .allowUnknownOption()
      .allowExcessArguments()
      .action(() => {
        throw needsClone(`raft-lab ${name}`);
      });
  }
  program.addHelpText('after', `\nOnly in a clone of the kit: ${names.join(', ')}`);
}
