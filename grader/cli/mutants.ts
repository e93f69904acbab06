/** `raft-lab mutants`: tests the labs with wrong and right Rafts. */
import { mkdir, writeFile } from 'node:fs/promises';
import { dirname } from 'node:path';
import type { CommandUnknownOpts } from '@commander-js/extra-typings';
import type { MutationResult } from '../mutants/mutation-test.ts';
import { UsageError } from './command-line.ts';
import { jobsOption, labOption, scenarioOption, seedsOption, upTo } from './common/options.ts';
import { print } from './common/terminal.ts';

/** The distance between the first seeds of two gradings. No scenario has more seeds. */
const BASE_STEP = 1_000;

export function addMutants(program: CommandUnknownOpts): void {
  program
    .command('mutants')
    .description('Test the labs with wrong and right Rafts.')
    .option('--mutant <id...>', 'only these mutants (wrong Rafts)')
    .option('--variants', 'all right Rafts instead of the mutants')
    .option('--variant <id...>', 'only these right Rafts')
    .addOption(labOption())
    .addOption(scenarioOption())
    .option('--bases <count>', 'gradings per Raft, each with new seeds', upTo(1_000), 1)
    .addOption(seedsOption())
    .addOption(jobsOption())
    .option('--explained', 'for each mutant, show which step the specification forbids')
    .option('--out <file>', 'write a page about all mutants')
    .addHelpText(
      'after',
      `
Examples:
  npx raft-lab mutants --mutant votes-for-everybody
  npx raft-lab mutants --variants --scenario 2B.10
  npx raft-lab mutants --bases 20 --out docs/mutants.md`,
    )
    .action(async ({ bases, seeds, jobs, out, ...options }) => {
      const { mutants } = await import('../mutants/mutants.ts');
      const { isFoundByLuck, isMisjudged, mutationTest } = await import(
        '../mutants/mutation-test.ts'
      );
      const { blameLines, page, resultLine, summary } = await import('../mutants/report.ts');
      const { selectLabs } = await import('./common/selection.ts');
      const labs = selectLabs(options);
      const rafts = await selectRafts(options);
      const isPart = options.scenario !== undefined || mutants.some((one) => !rafts.includes(one));
      if (out !== undefined && isPart) {
        throw new UsageError(
          '--out needs all mutants. Leave out --mutant, --variant, --lab and --scenario.',
        );
      }
      const results = await mutationTest({
        rafts,
        labs: labs.map(({ id }) => id),
        bases: Array.from({ length: bases }, (_, place) => 1 + place * BASE_STEP),
        ...(options.scenario === undefined ? {} : { only: options.scenario }),
        ...(seeds === undefined ? {} : { seeds }),
        ...(jobs === undefined ? {} : { jobs }),
        onResult: (result) => print([resultLine(result), ...blameLines(result)]),
      });
      print(['', ...summary(results, labs)]);
      if (out !== undefined) {
        await mkdir(dirname(out), { recursive: true });
        await writeFile(out, page(results, labs));
      }
      const explained = !options.explained || (await explainAll(results));
      const isWrong = results.some((one) => isMisjudged(one) || isFoundByLuck(one));
      process.exitCode = explained && !isWrong ? 0 : 1;
    });
}

/** The named Rafts, or all of one kind. */
async function selectRafts(options: {
  readonly mutant?: readonly string[];
  readonly variant?: readonly string[];
  readonly variants?: true;
  readonly lab?: readonly string[];
}) {
  const { mutant = [], variant = [], variants = false, lab = [] } = options;
  const { testedRafts } = await import('../mutants/tested-rafts.ts');
  const names = [...mutant, ...variant];
  const unknown = names.find((name) => testedRafts.every(({ id }) => id !== name));
  if (unknown !== undefined) {
    throw new UsageError(`There is no Raft ${unknown}. docs/mutants.md lists them all.`);
  }
  return testedRafts.filter((raft) => {
    if (names.length > 0) return names.includes(raft.id);
    if (raft.kind === 'variant') return variants;
    return !variants && (lab.length === 0 || lab.includes(raft.lab));
  });
}

/** Prints the verdict of the specification on each mutant. Returns whether it explains all of them. */
async function explainAll(results: readonly MutationResult[]): Promise<boolean> {
  const { labs } = await import('../../labs/index.ts');
  const { loadSpecification } = await import('../conformance/spec-source.ts');
  const { specVerdict, verdictLine, verdictSummary } = await import('../mutants/spec-verdict.ts');
  const spec = await loadSpecification();
  const all = [];
  print(['']);
  for (const result of results) {
    const verdict = await specVerdict(result, { spec, labs });
    if (verdict === null) continue;
    print([verdictLine(verdict)]);
    all.push(verdict);
  }
  print(verdictSummary(all));
  return all.every(({ kind }) => kind !== 'not explained');
}
