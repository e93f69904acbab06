/** `raft-lab demo`: grades the reference, and shows how a wrong Raft fails. */
import type { CommandUnknownOpts } from '@commander-js/extra-typings';

export function addDemo(program: CommandUnknownOpts): void {
  program
    .command('demo', { hidden: true }) // npm run demo
    .description('Grade the reference, and show how a wrong Raft fails.')
    .action(async () => {
      const { runDemo } = await import('./submission/demo-run.ts');
      process.exitCode = (await runDemo()) ? 0 : 1;
    });
}
