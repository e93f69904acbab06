/** `raft-lab check`: runs all tools that check the code without running it. */
import type { CommandUnknownOpts } from '@commander-js/extra-typings';
import { paint, print } from './common/terminal.ts';

export function addCheck(program: CommandUnknownOpts): void {
  program
    .command('check', { hidden: true }) // npm run check
    .description('Check types, format, imports and unused code.')
    .action(async () => {
      const { installTools, tools } = await import('./common/tools.ts');
      await installTools();
      for (const tool of tools) {
        const { passed, output } = await tool.run();
        print([`${passed ? paint('green', 'pass') : paint('red', 'FAIL')}  ${tool.name}`]);
        if (passed) continue;
        print(['', output, '']);
        process.exitCode = 1;
      }
    });
}
