/** `raft-lab kit`: makes the folders and files that go to students and course platforms. */
import { mkdir, writeFile } from 'node:fs/promises';
import { dirname } from 'node:path';
import type { CommandUnknownOpts } from '@commander-js/extra-typings';
import { IS_PACKAGE } from '../handout/prebuilt.ts';
import { addClassroom50 } from './classroom50.ts';
import { needsClone } from './common/clone-only.ts';
import { courseOption, labOption, saltOption, seedsOption, upTo } from './common/options.ts';
import { print } from './common/terminal.ts';
import { addStudents } from './init.ts';
import { inProject } from './places.ts';
import { addSolution } from './solution.ts';

export function addKit(program: CommandUnknownOpts): void {
  const group = program.command('kit').description("Make the students' folder or an autograder.");
  addStudents(group);
  addSolution(group);
  addGradescope(group);
  addClassroom50(group);
  addSubjects(group);
}

function addGradescope(group: CommandUnknownOpts): void {
  group
    .command('gradescope')
    .description('Make an autograder for Gradescope, which also works as a GitHub action.')
    .requiredOption('--out <file>', 'zip file to write')
    .addOption(courseOption())
    .addOption(labOption())
    .addOption(seedsOption())
    .addOption(saltOption())
    .option('--minutes <count>', 'time limit on the platform', upTo(40), 10)
    .option('--leaderboard', "show everybody's points to everybody")
    .addHelpText(
      'after',
      '\nExample:\n  npx raft-lab kit gradescope --out autograder.zip --lab 2A --salt <word>',
    )
    .action(async ({ out, lab = [], leaderboard = false, course: named, ...options }) => {
      const { autograderZip } = await import('../handout/autograder.ts');
      const { checkOutput } = await import('./common/files.ts');
      const { selectLabs } = await import('./common/selection.ts');
      const { labsOnOffer, openCourse } = await import('./common/course.ts');
      const course = await openCourse(named);
      const selected = selectLabs({ lab, from: labsOnOffer(course, { lab }) });
      const labs = lab.length === 0 ? [] : selected.map(({ id }) => id);
      checkOutput(out);
      await writeFile(out, await autograderZip({ labs, course, leaderboard, ...options }));
      print([`The autograder is ${out}. Upload it in Gradescope under "Configure Autograder".`]);
      if (course?.course.labs.some(({ privateFiles }) => privateFiles.length > 0)) {
        print([
          'Its folder private/ has your private scenarios. Keep it from students, and out of a GitHub action.',
        ]);
      }
    });
}

function addSubjects(group: CommandUnknownOpts): void {
  group
    .command('subjects')
    .description('Write the Rafts of lab 2T to a file, so that the lab can run without reference/.')
    .argument('[file]', 'JSON file to write', inProject('out/panel.json'))
    .addHelpText('after', '\nExample:\n  npx raft-lab kit subjects subjects.json')
    .action(async (file) => {
      if (IS_PACKAGE) throw needsClone('raft-lab kit subjects');
      const { makeSubjects } = await import('../mutants/test-subjects.ts');
      const { subjectsText } = await import('../student-tests/test-subjects.ts');
      const subjects = await makeSubjects();
      await mkdir(dirname(file), { recursive: true });
      await writeFile(file, subjectsText(subjects));
      print([
        `Wrote ${subjects.rafts.length} Rafts to ${file}. To use them: npx raft-lab lab 2T --subjects ${file}`,
      ]);
    });
}
