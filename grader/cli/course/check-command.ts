/** `raft-lab course check`: validates a course file, and plays its private scenarios on correct Rafts. */

import type { CommandUnknownOpts } from '@commander-js/extra-typings';
import { UsageError } from '../command-line.ts';
import { encodingOption } from '../common/list-options.ts';
import { courseOption, upTo } from '../common/options.ts';

export function addCourseCheck(group: CommandUnknownOpts): void {
  group
    .command('check')
    .description('Show what the course gives, and run its private scenarios on correct Rafts.')
    .addOption(courseOption())
    .option('--seeds <count>', 'minimum number of seeds per scenario and Raft', upTo(10_000), 10)
    .addOption(encodingOption())
    .optionsGroup('Correct Rafts (default in a clone: the reference and all variants):')
    .option('--subjects <file>', 'file from npx raft-lab kit subjects')
    .option('--raft <folder...>', 'folders with your own solutions')
    .addHelpText(
      'after',
      `
Examples:
  npx raft-lab course check
  npx raft-lab course check --raft my-solution --seeds 100

Exit code: 0 if all is well, 1 if a correct Raft fails a private scenario, 2 for
a mistake in a file, 3 if there is no Raft to run the private scenarios on.`,
    )
    .action(async ({ course: courseFlag, ...options }) => {
      const { openCourse } = await import('../common/course.ts');
      const { checkCourse } = await import('./check-course.ts');
      const applied = await openCourse(courseFlag);
      if (applied === null) {
        throw new UsageError(
          'There is no course.yaml here. To write one: npx raft-lab course init',
        );
      }
      process.exitCode = await checkCourse(applied.course, applied.labs, options);
    });
}
