/** `raft-lab class questions`: writes questions on each student's own Raft, for a short talk. */
import type { CommandUnknownOpts } from '@commander-js/extra-typings';
import { classSandboxOption, jobsOption, saltOption, upTo } from '../common/options.ts';
import { baseOption } from '../kit/solution.ts';

export function addQuestions(group: CommandUnknownOpts): void {
  group
    .command('questions')
    .description("Write questions on each student's own Raft, with a key for the tutor.")
    .argument('<results>', 'folder of results, which stays as it is')
    .option('--lab <id>', 'one of 2A to 2D (default: the last of these in the results)')
    .option('--student <name>', 'only this student: a name, login, email address or id')
    .option('--out <folder>', 'new folder for the pages (default: questions-<lab>)')
    .addOption(baseOption('released solutions, whose lines get no questions (default: as graded)'))
    .option('--attempt <number>', "from 2: without the student's earlier questions", upTo(5))
    .addOption(saltOption('the secret word of the grading, if you chose one'))
    .addOption(classSandboxOption('that of the grading'))
    .addOption(jobsOption())
    .addHelpText(
      'after',
      `
Examples:
  npx raft-lab class questions results-2B
  npx raft-lab class questions results-2B --student ada
  npx raft-lab class questions results-2B --student ada --attempt 2

It grades nothing. Each page has four questions for five minutes, and then their
key. Print all.html on one side of the paper. docs/teachers/course.md says more.`,
    )
    .action(async (results, flags) => {
      const { writeQuestions } = await import('../questions/write-questions.ts');
      await writeQuestions(results, flags);
    });
}
