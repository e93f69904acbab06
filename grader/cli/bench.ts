/** `raft-lab bench`: starts the benchmarks, which are a program of their own in `grader/bench`. */
import { spawnSync } from 'node:child_process';
import type { CommandUnknownOpts } from '@commander-js/extra-typings';
import { FROM_SOURCES } from './places.ts';

export function addBench(program: CommandUnknownOpts): void {
  program
    .command('bench', { hidden: true }) // See docs/contributors/measuring.md.
    .description('Measure the speed of the kit.')
    .argument('[options...]')
    .helpOption(false)
    .allowUnknownOption()
    .action((options) => {
      const args = [FROM_SOURCES, 'grader/bench/main.ts', ...options];
      process.exitCode = spawnSync(process.execPath, args, { stdio: 'inherit' }).status ?? 1;
    });
}
