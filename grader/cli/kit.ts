/** `raft-lab kit`: makes the folders and files that go to students and course platforms. */
import { mkdir, writeFile } from 'node:fs/promises';
import { dirname } from 'node:path';
import { type CommandUnknownOpts, Option } from '@commander-js/extra-typings';
import { labOption, saltOption, seedsOption, upTo } from './options.ts';
import { inKit } from './places.ts';
import { print } from './terminal.ts';

export function addKit(program: CommandUnknownOpts): void {
  const group = program.command('kit').description("Make the students' folder or an autograder.");
  addStudents(group);
  addGradescope(group);
  addPanel(group);
}

function addStudents(group: CommandUnknownOpts): void {
  group
    .command('students')
    .description("Make the students' folder, and search it for parts of the solution.")
    .requiredOption('--out <folder>', 'new or empty folder; with --update, an existing one')
    .addOption(
      new Option('--with <lab>', 'add lab 2T, which contains right Rafts as minified code').choices(
        ['2T'],
      ),
    )
    .option('--update', 'replace all files except those that students edit')
    .addHelpText(
      'after',
      `
Examples:
  npx raft-lab kit students --out ../raft-labs
  npx raft-lab kit students --out ../raft-labs --update --with 2T`,
    )
    .action(async ({ out, with: added, update = false }) => {
      const { leaksIn } = await import('../handout/leaks.ts');
      const { hasLab2T, makeHandout } = await import('../handout/make.ts');
      const { KIT } = await import('../handout/packages.ts');
      const { checkNewFolder, checkStudentsFolder } = await import('./files.ts');
      if (update) checkStudentsFolder(out);
      else checkNewFolder(out);
      const lab2T = added !== undefined || hasLab2T(out);
      await makeHandout(out, { lab2T });
      const leaks = await leaksIn(out, KIT);
      print(leaks.map(({ file, what }) => `${file}: ${what}`));
      if (leaks.length > 0) {
        print([`DO NOT HAND OUT ${out}. It contains parts that no student may get.`]);
        process.exitCode = 1;
        return;
      }
      const contents = lab2T
        ? 'For lab 2T, it contains right and wrong Rafts as minified code.'
        : 'It contains no code from the reference. Lab 2T is not in it; to add it later, use --update --with 2T.';
      print([
        `The students' folder is ${out}. ${contents}`,
        'Students start with: npm ci && npx raft-lab lab 2A',
      ]);
    });
}

function addGradescope(group: CommandUnknownOpts): void {
  group
    .command('gradescope')
    .description('Make an autograder for Gradescope, which also works as a GitHub action.')
    .requiredOption('--out <file>', 'zip file to write')
    .addOption(labOption())
    .addOption(seedsOption())
    .addOption(saltOption())
    .option('--minutes <count>', 'time limit on the platform', upTo(40), 10)
    .option('--leaderboard', "show everybody's points to everybody")
    .addHelpText(
      'after',
      '\nExample:\n  npx raft-lab kit gradescope --out autograder.zip --lab 2A --salt <word>',
    )
    .action(async ({ out, lab = [], leaderboard = false, ...options }) => {
      const { autograderZip } = await import('../handout/autograder.ts');
      const { checkOutput } = await import('./files.ts');
      const { selectLabs } = await import('./selection.ts');
      const labs = lab.length === 0 ? [] : selectLabs({ lab }).map(({ id }) => id);
      checkOutput(out);
      await writeFile(out, await autograderZip({ labs, leaderboard, ...options }));
      print([`The autograder is ${out}. Upload it in Gradescope under "Configure Autograder".`]);
    });
}

function addPanel(group: CommandUnknownOpts): void {
  group
    .command('panel')
    .description('Write the Rafts of lab 2T to a file, so that the lab can run without reference/.')
    .argument('[file]', 'JSON file to write', inKit('out/panel.json'))
    .addHelpText('after', '\nExample:\n  npx raft-lab kit panel panel.json')
    .action(async (file) => {
      const { makePanel } = await import('../mutants/panel.ts');
      const { panelText } = await import('../student-tests/panel.ts');
      const panel = await makePanel();
      await mkdir(dirname(file), { recursive: true });
      await writeFile(file, panelText(panel));
      print([
        `Wrote ${panel.rafts.length} Rafts to ${file}. To use them: npx raft-lab lab 2T --panel ${file}`,
      ]);
    });
}
