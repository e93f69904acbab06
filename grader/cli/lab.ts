/** `raft-lab lab`: plays the scenarios of a lab on a student's work. */

import { type CommandUnknownOpts, Option } from '@commander-js/extra-typings';
import { TESTING_LAB } from '../practice/own-scenarios/scenarios.ts';
import { UsageError } from './command-line.ts';
import { needsClone } from './common/clone-only.ts';
import { courseOption, jobsOption, RAFT_PLACE } from './common/options.ts';
import { obeying } from './option-rules.ts';
import { inProject, usualRaft } from './places.ts';

/** The options that only lab 2T has, and those that do not work with it. */
const ONLY_2T = ['file', 'subjects'];
const NOT_2T = ['folder', 'watch', 'past', 'open', 'coverage', 'ui', 'course', 'questions'];

const RULES = {
  excludes: {
    '--coverage': ['--watch', '--open', '--ui', '--raft', '--jobs'],
    '--questions': [
      '--watch',
      '--test',
      '--past',
      '--open',
      '--coverage',
      '--ui',
      '--raft',
      '--jobs',
    ],
    '--ui': ['--watch', '--open', '--past', '--raft', '--jobs'],
  },
};

/** Opens labs in a browser, see `vitest-ui.ts`. */
export type OpenLabs = typeof import('./lab/vitest-ui.ts').openLabs;

/** @param openLabs - Absent in the package, which has no Vitest UI. */
export function addLab(program: CommandUnknownOpts, openLabs?: OpenLabs): void {
  program
    .command('lab')
    .description('Run the scenarios of a lab on your code.')
    .argument('[lab]', 'such as 2A (default: 2A to 2E)')
    .option('--watch', 'run again after each save, on a screen with keys')
    .option('--test <text>', 'only scenarios with this text in id, name or title, such as 2A.3')
    .option('--past <rule...>', 'do not judge these rules, to see what else fails')
    .option(
      '--folder <folder>',
      `${RAFT_PLACE}; in lab 3, folder with kv.ts or kv/kv.go`,
      usualRaft(),
    )
    .option('--open', 'open the picture of the failure in your browser')
    .option('--coverage', 'list the lines of your code that no scenario runs')
    .option('--questions', 'answer questions on your own code, for no points (2A to 2D)')
    .addOption(
      new Option('--ui', 'show the scenarios in Vitest UI').hideHelp(openLabs === undefined),
    )
    .option(
      '--raft <id...>',
      'lab 3: "own" runs your service on your Raft, for no points; lab 2T: test only these Rafts, and show the steps of each failed run',
    )
    .addOption(courseOption())
    .addOption(jobsOption())
    .optionsGroup('Lab 2T, which runs your own scenarios on correct and wrong Rafts:')
    .option('--file <file>', 'file with your scenarios', inProject('labs/2T/scenarios.ts'))
    .option('--subjects <file>', 'file with other Rafts')
    .addHelpText(
      'after',
      `
In labs 2A to 2H, saved runs in <folder>/schedules run first.

Examples:
  npx raft-lab lab 2A --watch
  npx raft-lab lab 2A --test 2A.3
  npx raft-lab lab 2A --open
  npx raft-lab grade skeleton --scenario 2A.3 --seed 5 --seeds 1 --open
  npx raft-lab lab 2B --past up-to-date-votes
  npx raft-lab lab 2B --questions
  npx raft-lab lab 2S --watch
  npx raft-lab lab 3A --watch
  npx raft-lab lab 3B --raft own
  npx raft-lab lab 2T
  npx raft-lab lab 2T --test T.2 --raft any-log-wins`,
    )
    .hook('preAction', obeying(RULES))
    .action(
      async (id, { file, subjects, raft, jobs, ui, coverage, questions, ...options }, command) => {
        const is2T = id?.toUpperCase() === TESTING_LAB;
        const forbidden = is2T ? NOT_2T : ONLY_2T;
        const misplaced = forbidden.find((name) => command.getOptionValueSource(name) === 'cli');
        if (misplaced !== undefined) {
          throw new UsageError(
            `--${misplaced} ${is2T ? 'does not work with' : 'is only for'} lab 2T.`,
          );
        }

        if (is2T) {
          const { runOwnScenarios } = await import('./lab/own-scenarios.ts');
          const { test } = options;
          process.exitCode = await runOwnScenarios(file, {
            ...(subjects === undefined ? {} : { subjects }),
            ...(test === undefined ? {} : { test }),
            ...(raft === undefined ? {} : { raft }),
            ...(jobs === undefined ? {} : { jobs }),
          });
          return;
        }

        if (questions) {
          const { practise } = await import('./questions/practise.ts');
          process.exitCode = (await practise(id, options)) ? 0 : 1;
          return;
        }

        if (ui && openLabs === undefined) throw needsClone('--ui');
        const { labsToPlay } = await import('./lab/lab-choice.ts');
        const { labs, course } = await labsToPlay(id, { ...options, raft, coverage });
        if (coverage) {
          const { printCoverage } = await import('./debug/coverage.ts');
          process.exitCode = (await printCoverage(labs, options)) ? 0 : 1;
          return;
        }
        const { runLabs } = await import('./lab/run-labs.ts');
        const passed = ui
          ? await openLabs?.(labs, options.folder)
          : await runLabs(labs, { ...options, course, jobs, onOwnRaft: raft !== undefined });
        process.exitCode = passed ? 0 : 1;
      },
    );
}
