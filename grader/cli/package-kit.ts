/** `raft-lab` in the installed package. */
import { addCloneOnly } from './clone-only.ts';
import { emptyProgram, run } from './command-line.ts';
import { addUserCommands } from './user-commands.ts';

const program = emptyProgram();
addUserCommands(program);
addCloneOnly(program, ['site', 'spec', 'mutants', 'bench', 'demo', 'check']);
await run(program);
