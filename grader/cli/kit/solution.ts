/** `raft-lab kit solution`: writes the model solution of a lab. */

import { existsSync } from 'node:fs';
import { join } from 'node:path';
import { type CommandUnknownOpts, InvalidArgumentError, Option } from '@commander-js/extra-typings';
import type { SkeletonLanguage } from '../../grade/course/course.ts';
import { IS_PACKAGE } from '../../publish/handout/prebuilt.ts';
import { modulesOf } from '../../run/lab.ts';
import { UsageError } from '../command-line.ts';
import { needsClone } from '../common/clone-only.ts';
import { courseOption, languageOption } from '../common/options.ts';
import { print } from '../common/terminal.ts';
import { inProject } from '../places.ts';

export function addSolution(group: CommandUnknownOpts): void {
  group
    .command('solution')
    .description('Write a model solution, on which students can build the next lab.')
    .argument('<lab>', 'the last solved lab: 2A to 2H, or 3A to 3D; or 2S')
    .option('--out <folder>', 'new or empty folder (default: out/solution-<lab>)')
    .addOption(languageOption())
    .addOption(courseOption())
    .addHelpText(
      'after',
      `
Examples:
  npx raft-lab kit solution 2A
  npx raft-lab kit solution 2B --out ../solution-2B
  npx raft-lab kit solution 2B --language go`,
    )
    .action((lab, options) => writeSolution(lab, options));
}

/** `--base` of `class grade`: the model solutions that students were given, and so may have in their code. */
export const baseOption = (about = 'released solutions, whose code is no sign of copying') =>
  new Option('--base <folder...>', about).argParser(
    (folder, before: readonly string[] = []): readonly string[] => {
      if (['raft.ts', 'raft.go'].some((file) => existsSync(join(folder, file))))
        return [...before, folder];
      throw new InvalidArgumentError(
        'It has no raft.ts or raft.go. Name a folder that `kit solution` wrote.',
      );
    },
  );

interface SolutionOptions {
  readonly out?: string;
  readonly language?: SkeletonLanguage;
  readonly course?: string;
}

async function writeSolution(name: string, options: SolutionOptions): Promise<void> {
  if (IS_PACKAGE) throw needsClone('raft-lab kit solution');
  const { solutionFiles, solvedLabs } = await import('../../publish/handout/solutions/solution.ts');
  const { OutputFolder } = await import('../../output/folder.ts');
  const { kitText } = await import('../../publish/handout/kit-files.ts');
  const { allLabs } = await import('../../../labs/optional.ts');
  const lab = name.toUpperCase();
  // Lab 2S has a TLA+ module as its solution, which is just copied.
  const [module] = modulesOf(allLabs.filter(({ id }) => id === lab));
  if (module === undefined && !solvedLabs.includes(lab)) throw await noSolution(name, solvedLabs);
  const folder = options.out ?? inProject(`out/solution-${lab}`);
  const out = new OutputFolder(folder, { inputs: [], mark: module ?? 'README.md' });
  if (module !== undefined) {
    await out.write(new Map([[module, await kitText(`labs/solutions/${lab}/${module}`)]]));
    print([
      `The model solution of lab ${lab} is ${join(folder, module)}. Release it after the last extension has ended.`,
      'It states rules of Raft, so it also helps with the other labs.',
    ]);
    return;
  }

  const { refuseWorkInSkeleton } = await import('../common/own-work.ts');
  await refuseWorkInSkeleton();
  const { findCourse, languageOf } = await import('../common/course.ts');
  const course = await findCourse(options.course);
  const language = options.language ?? languageOf(course);
  if (lab === '2H' && language === 'go') {
    throw new UsageError('Lab 2H does not work in Go. Add --language typescript.');
  }
  const included = course?.labs.map(({ id }) => id);
  await out.write(await solutionFiles(lab, language, included));
  print([
    `The model solution up to lab ${lab}${language === 'go' ? ' in Go' : ''} is ${folder}. Release it after the last extension has ended.`,
    "Hand it out as a zip, apart from the students' folder. Its README.md says how to build on it and keep one's own work.",
    'When you grade later labs, name it with `class grade --base`, so that it does not count as copied code.',
  ]);
}

async function noSolution(name: string, solved: readonly string[]): Promise<UsageError> {
  const { TESTING_LAB } = await import('../../practice/own-scenarios/scenarios.ts');
  const lab = name.toUpperCase();
  const choices = `Name one of ${solved.join(', ')}.`;
  if (lab !== TESTING_LAB) {
    return new UsageError(`There is no lab ${JSON.stringify(name)}. ${choices}`);
  }
  return new UsageError(
    `Lab ${lab} has no model solution, because no lab builds on it. ${choices}\n` +
      'For your own reading, reference/ has a Raft that passes every lab.',
  );
}
