/** `raft-lab kit`: makes the folders and files that go to students and course platforms. */

import type { CommandUnknownOpts } from '@commander-js/extra-typings';
import { IS_PACKAGE } from '../publish/handout/prebuilt.ts';
import { shellWord } from '../run/report/replay-hint.ts';
import { needsClone } from './common/clone-only.ts';
import { courseOption, labOption, seedsOption } from './common/options.ts';
import { print } from './common/terminal.ts';
import { addStudents } from './init.ts';
import { addGradescope } from './kit/gradescope.ts';
import { addSolution } from './kit/solution.ts';
import { inProject } from './places.ts';

export function addKit(program: CommandUnknownOpts): void {
  const group = program.command('kit').description("Make the students' folder or an autograder.");
  addStudents(group);
  addSolution(group);
  addGradescope(group);
  addClassroom50(group);
  addSubjects(group);
}

function addClassroom50(group: CommandUnknownOpts): void {
  group
    .command('classroom50')
    .description(
      'Make a public autograder, for Classroom 50 or as a GitHub action. It has no salt.',
    )
    .requiredOption('--out <folder>', 'new or empty folder')
    .addOption(courseOption())
    .addOption(labOption())
    .addOption(seedsOption())
    .addHelpText(
      'after',
      `
Example:
  npx raft-lab kit classroom50 --out classroom50/cs520/autograders/raft-2a --lab 2A

docs/teachers/autograders.md has all steps.`,
    )
    .action(async ({ out, lab = [], course: courseFlag, ...options }) => {
      const { classroom50Files } = await import('../publish/handout/classroom50/bundle.ts');
      const { OutputFolder, writeFiles } = await import('../output/folder.ts');
      const { selectLabs } = await import('./common/selection.ts');
      const { refuseLeaks } = await import('./init.ts');
      const { labsOnOffer, openCourse } = await import('./common/course.ts');
      const { publicCourseText } = await import('../grade/course/public-part.ts');
      const { refuseWorkInSkeleton } = await import('./common/own-work.ts');
      await refuseWorkInSkeleton();
      const applied = await openCourse(courseFlag);
      const selected = selectLabs({ lab, from: labsOnOffer(applied, { lab }) });
      const labs = lab.length === 0 ? [] : selected.map(({ id }) => id);
      const course = applied && { publicCourse: publicCourseText(applied.course, applied.known) };
      await new OutputFolder(out, { inputs: [], mark: 'autograder.py' }).fill(async (draft) => {
        await writeFiles(draft, await classroom50Files({ labs, ...course, ...options }));
        await refuseLeaks(draft, out);
      });
      print([
        `The autograder is ${out}. It contains no salt, no private scenario and no Raft.`,
        'For Classroom 50, commit it to the repository classroom50 as <classroom>/autograders/<assignment>.',
        'As a GitHub action, it needs a repository of its own.',
      ]);
    });
}

function addSubjects(group: CommandUnknownOpts): void {
  group
    .command('subjects')
    .description('Write the Rafts of lab 2T to a file, so that the lab can run without a clone.')
    .argument('[file]', 'JSON file to write', inProject('out/panel.json'))
    .addHelpText('after', '\nExample:\n  npx raft-lab kit subjects subjects.json')
    .action(async (file) => {
      if (IS_PACKAGE) throw needsClone('raft-lab kit subjects');
      const { refuseWorkInSkeleton } = await import('./common/own-work.ts');
      await refuseWorkInSkeleton();
      const { makeSubjects } = await import('../publish/handout/lab-2t/subjects.ts');
      const { subjectsText } = await import('../practice/own-scenarios/test-subjects.ts');
      const { OutputFile } = await import('../output/file.ts');
      const out = new OutputFile(file, { inputs: [], makesFolder: true });
      const subjects = await makeSubjects();
      out.write(subjectsText(subjects));
      print([
        `Wrote ${subjects.rafts.length} Rafts to ${file}. To use them: npx raft-lab lab 2T --subjects ${shellWord(file)}`,
      ]);
    });
}
