/** `raft-lab cluster`: runs a student's Raft as real servers. */
import type { CommandUnknownOpts } from '@commander-js/extra-typings';
import { RAFT_PLACE, readsOption, upTo } from './common/options.ts';
import { usualRaft } from './places.ts';

export function addCluster(program: CommandUnknownOpts): void {
  program
    .command('cluster')
    .description('Run your Raft as real servers with a key-value store.')
    .argument('[folder]', RAFT_PLACE, usualRaft())
    .option('--servers <count>', 'number of servers (default: 3, or as in --data)', upTo(9))
    .option('--data <folder>', 'keep the disks in this folder for the next start')
    .option('--port <port>', 'port of the first server (default: free ports)', upTo(65_000))
    .option('--open', 'watch the cluster in your browser')
    .addOption(readsOption())
    .addHelpText(
      'after',
      `
Each server is a process on this machine, with its own disk. No other machine can
reach them. Your Raft needs the code of labs 2A, 2B and 2C. The store is the
service in your kv.ts or kv/kv.go (lab 3), or the kit's until you have written one.

Examples:
  npx raft-lab cluster skeleton --servers 5
  npx raft-lab cluster --data my-store`,
    )
    .action(async (folder, options) => {
      const { runCluster } = await import('./cluster/cluster-session.ts');
      process.exitCode = await runCluster(folder, options, process.stdin);
    });
}
