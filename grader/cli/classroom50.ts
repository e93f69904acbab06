/** `raft-lab kit classroom50`: writes the autograder for an assignment in Classroom 50. */
import type { CommandUnknownOpts } from '@commander-js/extra-typings';
import { IS_PACKAGE } from '../handout/prebuilt.ts';
import { courseOption, labOption, seedsOption } from './common/options.ts';
import { print } from './common/terminal.ts';

export function addClassroom50(group: CommandUnknownOpts): void {
  group
    .command('classroom50')
    .description('Make an autograder for Classroom 50. It is public, so it has no salt.')
    .requiredOption('--out <folder>', 'new or empty folder')
    .addOption(courseOption())
    .addOption(labOption())
    .addOption(seedsOption())
    .addHelpText(
      'after',
      `
Example:
  npx raft-lab kit classroom50 --out classroom50/cs520/autograders/raft-2a --lab 2A

docs/classroom50.md has all steps.`,
    )
    .action(async ({ out, lab = [], course: named, ...options }) => {
      const { classroom50Files } = await import('../handout/classroom50/bundle.ts');
      const { writeFiles } = await import('../handout/files.ts');
      const { checkNewFolder } = await import('./common/files.ts');
      const { selectLabs } = await import('./common/selection.ts');
      const { hasLeaks } = await import('./init.ts');
      const { labsOnOffer, openCourse } = await import('./common/course.ts');
      const { publicCourseText } = await import('../course/public-part.ts');
      const applied = await openCourse(named);
      const selected = selectLabs({ lab, from: labsOnOffer(applied, { lab }) });
      const labs = lab.length === 0 ? [] : selected.map(({ id }) => id);
      const course = applied && { publicCourse: publicCourseText(applied.course, applied.known) };
      checkNewFolder(out);
      await writeFiles(out, await classroom50Files({ labs, ...course, ...options }));
      // The package was searched when it was built.
      if (!IS_PACKAGE && (await hasLeaks(out))) {
        print([`DO NOT PUBLISH ${out}. It contains parts that no student may get.`]);
        process.exitCode = 1;
        return;
      }
      print([
        `The autograder is ${out}. It contains no salt, no private scenario and no solution.`,
        'Commit it to the repository classroom50 as <classroom>/autograders/<assignment>.',
      ]);
    });
}
