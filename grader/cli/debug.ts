/** `raft-lab debug`: plays a failed run under a debugger. */
import type { CommandUnknownOpts } from '@commander-js/extra-typings';
import { upTo } from './common/options.ts';
import { usualRaft } from './places.ts';

export function addDebug(program: CommandUnknownOpts): void {
  program
    .command('debug')
    .description('Stop a debugger in your code at the failing step.')
    .argument('<run>', 'id or name of a scenario, or the file of a saved schedule or a trace')
    .option('--folder <folder>', 'folder that contains your code', usualRaft())
    .option(
      '--seed <number>',
      'seed of the scenario (default: the one in the report)',
      upTo(1_000_000_000),
    )
    .option('--step <number>', 'stop at this step of the report instead', upTo(1_000_000_000))
    .option('--raft <own>', 'lab 3: "own" runs your service on your Raft')
    .option(
      '--port <number>',
      'port for the debugger on 127.0.0.1; 0 picks a free one (default: 9229)',
      (text) => (text === '0' ? 0 : upTo(65_535)(text)),
    )
    .addHelpText(
      'after',
      `
The command waits for VS Code, Chrome or node inspect, and says how to start them.
For code in Go, it writes a test, and runs that in Delve.

Examples:
  npx raft-lab debug 2A.3
  npx raft-lab debug 2A.3 --seed 5 --step 4
  npx raft-lab debug 3A.2
  npx raft-lab debug trace.jsonl`,
    )
    .action(async (run, options) => {
      const { debugNamed } = await import('./debug/debug-named.ts');
      process.exitCode = await debugNamed(run, options);
    });
}
