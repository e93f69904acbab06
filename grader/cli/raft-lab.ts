/**
 * Builds `raft-lab` as a clone of the kit has it: the users' commands, and those for developers.
 *
 * Each command has a file beside this one, which declares its options. Most import the code that does the work only
 * when they run, so that `raft-lab` starts quickly.
 */
import type { CommandUnknownOpts } from '@commander-js/extra-typings';
import { addBench } from './bench.ts';
import { addCheck } from './check.ts';
import { emptyProgram } from './command-line.ts';
import { addDemo } from './demo.ts';
import { addDist } from './dist.ts';
import { addExam } from './exam.ts';
import { addMutants } from './mutants.ts';
import { addSite } from './site.ts';
import { addSpec } from './spec.ts';
import { addUserCommands } from './user-commands.ts';

export { run } from './command-line.ts';

export function raftLab(): CommandUnknownOpts {
  const program = emptyProgram();
  addUserCommands(program, async (...args) =>
    (await import('./lab/vitest-ui.ts')).openLabs(...args),
  );
  program.commandsGroup('Developers:');
  addSite(program);
  addSpec(program);
  addMutants(program);
  addExam(program);
  addBench(program);
  addDemo(program);
  addCheck(program);
  addDist(program);
  return program;
}
