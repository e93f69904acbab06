/** `raft-lab class gradebook`: subtracts late days, and writes the file that a course platform imports. */
import type { CommandUnknownOpts } from '@commander-js/extra-typings';
import { afterRefusal } from '../command-line.ts';
import { gradebookCommand } from './gradebook-options.ts';

export function addGradebook(group: CommandUnknownOpts): void {
  const command = gradebookCommand(group).action(async (results, options) => {
    const { writeGradebook } = await import('./write-gradebook.ts');
    await writeGradebook(results, options);
  });
  afterRefusal(command, async (words) => (await import('./old-output.ts')).removeOldOutput(words));
}
