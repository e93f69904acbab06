/** `raft-lab demo`: shows how a wrong Raft fails, and grades the reference. */
import type { CommandUnknownOpts } from '@commander-js/extra-typings';

export function addDemo(program: CommandUnknownOpts): void {
  program
    .command('demo', { hidden: true }) // npm run demo
    .description('Show how a wrong Raft fails, and grade the reference.')
    .action(async () => {
      const { runDemo } = await import('./submission/demo-run.ts');
      process.exitCode = (await runDemo()) ? 0 : 1;
    });
}
