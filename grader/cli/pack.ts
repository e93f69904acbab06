/** `raft-lab pack`: writes the file to hand in, and grades it. */
import type { CommandUnknownOpts } from '@commander-js/extra-typings';
import { courseOption, jobsOption, labOption } from './common/options.ts';
import { inProject, usualRaft } from './places.ts';

export function addPack(program: CommandUnknownOpts): void {
  program
    .command('pack')
    .description('Write the file to hand in, and grade it.')
    .argument('[folder]', 'folder that contains raft.ts or raft.go', usualRaft())
    .addOption(labOption())
    .addOption(courseOption())
    // Not beside skeleton/: in a repository that is handed in whole, an old file there would be a second Raft.
    .option('--out <file>', 'zip file to write', inProject('out/raft.zip'))
    .addOption(jobsOption())
    .addHelpText(
      'after',
      `
The file has raft.ts and kv.ts with all files that they import, and the module of
lab 2S, also with --lab. In Go, these are raft.go and kv/kv.go with their packages.
Your tests are not in it, and neither are other labs that you have not begun.

Examples:
  npx raft-lab pack
  npx raft-lab pack --lab 2A --out lab-2A.zip

Exit code: 0 for all points, 1 for lost points. In both cases the file is written.`,
    )
    .action(async (folder, options) => {
      const { packSubmission } = await import('./submission/pack-submission.ts');
      const { earned, points } = await packSubmission(folder, options);
      process.exitCode = earned === points ? 0 : 1;
    });
}
