/**
 * `raft-lab hint`: explains a scenario or a rule without running anything.
 *
 * A hint has up to three stages, and each gives away more: what is checked, where to look, and the usual mistakes.
 */

import type { CommandUnknownOpts } from '@commander-js/extra-typings';
import { codeIn } from '../grade/code.ts';
import { RAFT_FILE, raftLabs, SERVICE_FILE } from '../run/lab.ts';
import { UsageError } from './command-line.ts';
import { courseOption, upTo } from './common/options.ts';
import { paint, print } from './common/terminal.ts';
import { handoutOf, scriptOf, usualRaft } from './places.ts';

/** The titles of stages 2 and 3, for the line that offers the next stage. */
const LATER_STAGES = ['Where to look', 'The usual mistakes'];

/** Matches the id of a lab or of a scenario, even an incomplete one: `2A`, `2A.` or `2a.3`. */
const LIKE_AN_ID = /^\d[a-z](\.\d*)?$/i;

export function addHint(program: CommandUnknownOpts): void {
  program
    .command('hint')
    .description('Explain a scenario or a rule, in three stages.')
    .argument('<name>', 'id or name of a scenario, or name of a rule')
    .option('--stage <n>', '1: what it checks, 2: where to look, 3: the usual mistakes', upTo(3), 1)
    .option('--folder <folder>', 'folder of your Raft, whose language the hint uses', usualRaft())
    .addOption(courseOption())
    .addHelpText(
      'after',
      `
Examples:
  npx raft-lab hint 2A.3
  npx raft-lab hint one-vote-per-term
  npx raft-lab hint monotonic --stage 2`,
    )
    .action(async (name, { stage, course, folder }) => {
      const { hintsFor } = await import('../practice/round/hints.ts');
      const { wrapText } = await import('../run/report/terminal.ts');
      const { shellWord } = await import('../run/report/replay-hint.ts');
      const { labsOnOffer, openCourse } = await import('./common/course.ts');
      const { optionalHints } = await import('../../labs/hints/optional.ts');
      const labs = labsOnOffer(await openCourse(course), { scenario: [await idToSelectLab(name)] });
      // The hint uses the language of the code that it is about. A student's Raft and service can differ in that.
      const isOfRaft = hintsFor(name, undefined, raftLabs(labs)).length > 0;
      const language = codeIn(folder, isOfRaft ? RAFT_FILE : SERVICE_FILE).language.id;
      const stages = hintsFor(name, { handoutOf, scriptOf }, labs, optionalHints, language);
      if (stages.length === 0) await refuseName(name);
      const [heading, ...paragraphs] = stages[stage - 1] ?? [];
      if (heading === undefined)
        throw new UsageError(`${name} has only stage 1. Leave out --stage.`);
      const folderFlag = folder === usualRaft() ? '' : ` --folder ${shellWord(folder)}`;
      const nextCommand = `npx raft-lab hint ${shellWord(name)} --stage ${stage + 1}${folderFlag}`;
      const next = `${LATER_STAGES[stage - 1]}: ${nextCommand}`;
      print([
        ...wrapText(heading).map((line) => paint('bold', line)),
        ...paragraphs.flatMap((paragraph) => ['', ...wrapText(paragraph)]),
        ...(stage < stages.length ? ['', next] : []),
      ]);
    });
}

/**
 * Translates a name into an id that selects its optional lab. Such a lab is on offer only if the command line has an id
 * such as `3A` or `3A.2`, but the user may have typed the name of one of its scenarios or rules.
 *
 * Returns the id of that scenario, or of the first optional lab with that rule. Any other name is returned unchanged.
 */
async function idToSelectLab(name: string): Promise<string> {
  const { optionalLabs } = await import('../../labs/optional.ts');
  const { hintsFor } = await import('../practice/round/hints.ts');
  // By default, `hintsFor` knows only labs 2A to 2E, which are not optional.
  if (hintsFor(name).length > 0) return name;
  const scenarios = optionalLabs.flatMap((lab) => lab.scenarios);
  const key = name.replaceAll('-', '').toLowerCase();
  const scenarioOrLab =
    scenarios.find((scenario) => scenario.name.replaceAll('-', '') === key) ??
    optionalLabs.find((lab) => hintsFor(name, undefined, [lab]).length > 0);
  return scenarioOrLab?.id ?? name;
}

/** Throws an error that says why a name has no hint, and what to type instead. */
async function refuseName(name: string): Promise<never> {
  const { selectLabs } = await import('./common/selection.ts');
  const { hintsFor, similarNames } = await import('../practice/round/hints.ts');
  if (hintsFor(name).length > 0) throw new UsageError(`${name} does not count in this course.`);
  const { VERDICTS } = await import('../run/verdict.ts');
  if (VERDICTS.some((verdict) => verdict === name)) {
    throw new UsageError(
      `"${name}" is a verdict, see "Verdicts" in the student guide. Name the scenario that has it.`,
    );
  }
  // If the name looks like an id, `selectLabs` throws a better error, which lists the ids of all scenarios.
  if (LIKE_AN_ID.test(name)) selectLabs({ scenario: [name] });
  const { allLabs } = await import('../../labs/optional.ts');
  const similar = similarNames(name, allLabs);
  const advice =
    similar.length === 0
      ? 'Use an id such as 2A.3, or a name from a report.'
      : `Did you mean ${new Intl.ListFormat('en-GB', { type: 'disjunction' }).format(similar)}?`;
  throw new UsageError(`There is no scenario or rule "${name}". ${advice}`);
}
