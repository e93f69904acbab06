/** `raft-lab torture`: real servers under load, with faults. */
import type { CommandUnknownOpts } from '@commander-js/extra-typings';
import { RAFT_PLACE, readsOption, upTo } from './common/options.ts';
import { usualRaft } from './places.ts';

export function addTorture(program: CommandUnknownOpts): void {
  program
    .command('torture')
    .description('Kill, pause and partition real servers under load.')
    .argument('[folder]', RAFT_PLACE, usualRaft())
    .option('--servers <count>', 'number of servers', upTo(9), 3)
    .option('--seconds <count>', 'duration', upTo(3600), 20)
    .addOption(readsOption())
    .addHelpText(
      'after',
      `
The command checks the answers to the clients, and the rules of the paper. It does
not count for points, because the labs find more bugs, and find them faster.

Example:
  npx raft-lab torture skeleton --seconds 60

Exit code: 0 if everything is correct, otherwise 1.`,
    )
    .action(async (folder, options) => {
      const { runTorture } = await import('./cluster/torture-session.ts');
      process.exitCode = await runTorture(folder, options);
    });
}
