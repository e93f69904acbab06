/** `raft-lab` with the command `grade` alone, which starts faster. See `from-sources.mjs`. */
import type { CommandUnknownOpts } from '@commander-js/extra-typings';
import { emptyProgram } from '../command-line.ts';
import { addGrade } from '../grade.ts';

export { run } from '../command-line.ts';

export function raftLab(): CommandUnknownOpts {
  const program = emptyProgram();
  addGrade(program);
  return program;
}
