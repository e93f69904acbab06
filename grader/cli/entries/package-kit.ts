/** `raft-lab` in the installed package. */

import { emptyProgram, run } from '../command-line.ts';
import { addCloneOnly } from '../common/clone-only.ts';
import { addUserCommands } from '../user-commands.ts';

const program = emptyProgram();
addUserCommands(program);
addCloneOnly(program, ['site', 'spec', 'mutants', 'exam', 'bench', 'demo', 'check']);

export const main = (): Promise<void> => run(program);
