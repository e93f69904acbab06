/**
 * `raft-lab mutants`: tests the labs with wrong and correct Rafts and services. It has three modes:
 *
 * - By default, it grades hand-written mutants, which must fail, or correct variants, which must pass.
 * - `--generated` grades mutants that a program makes. Most come from Stryker, a library for mutation testing that
 *   changes one expression or statement. The others get one field of the state wrong.
 * - `--search-alone` runs only the random search on hand-written Rafts, without the scripted scenarios.
 */

import { type CommandUnknownOpts, Option } from '@commander-js/extra-typings';
import type { GeneratedResult } from '../mutants/generated/outcomes.ts';
import type { TestedRaft } from '../mutants/mutant.ts';
import type { MutationResult } from '../mutants/mutation-test.ts';
import { type Lab, serviceLabs } from '../run/lab.ts';
import { UsageError } from './command-line.ts';
import { jobsOption, labOption, scenarioOption, seedsOption, upTo } from './common/options.ts';
import { ProgressLine } from './common/progress-line.ts';
import { print } from './common/terminal.ts';
import { obeying } from './option-rules.ts';
import { taskWorkerArgs } from './places.ts';

/** With `--bases`, the gradings of a Raft begin at the seeds 1, 1001, 2001 and so on, so they share no seed. */
const BASE_STEP = 1_000;
/** The options that work only in the default mode. */
const DEFAULT_MODE_OPTIONS = ['services', 'scenario', 'bases', 'seeds', 'explained', 'out'];
/** The default size of the random sample of Stryker's mutants. */
const SAMPLE = 640;
/** The command line of the child processes that run Rafts for the two other modes. A mutant may use up its memory. */
const TRIAL_PROGRAM = taskWorkerArgs('trials');

export function addMutants(program: CommandUnknownOpts): void {
  program
    .command('mutants', { hidden: true }) // See grader/mutants/catalogues/mutants.md.
    .description('Test the labs with wrong and correct Rafts.')
    .option('--mutant <id...>', 'only these mutants (wrong Rafts)')
    .option('--variants', 'all correct Rafts instead of the mutants')
    .option('--variant <id...>', 'only these correct Rafts')
    .addOption(
      new Option('--services', 'the services of lab 3 instead of the Rafts').conflicts([
        'lab',
        'scenario',
      ]),
    )
    .addOption(labOption())
    .addOption(scenarioOption())
    .option('--bases <count>', 'gradings per Raft, each with new seeds', upTo(1_000), 1)
    .addOption(seedsOption())
    .addOption(jobsOption())
    .option('--explained', 'show the step that the specification forbids')
    .option('--out <file>', 'write the catalogue, with the selected part renewed')
    .addOption(
      new Option(
        '--search-alone',
        'play only the search; a million steps for a correct Raft',
      ).conflicts(DEFAULT_MODE_OPTIONS),
    )
    .addOption(
      new Option(
        '--generated',
        'generated mutants instead: all of state fields, and a sample of others',
      ).conflicts([...DEFAULT_MODE_OPTIONS, 'variants', 'variant', 'searchAlone']),
    )
    .addOption(
      sampleOption('--sample <count>', `only a sample of Stryker's mutants (default: ${SAMPLE})`),
    )
    .addOption(sampleOption('--sample-seed <number>', 'selects another sample').default(1))
    .addHelpText(
      'after',
      `
Examples:
  npx raft-lab mutants --mutant votes-for-everybody
  npx raft-lab mutants --variants --scenario 2B.10
  npx raft-lab mutants --services --variants
  npx raft-lab mutants --lab 2B --out grader/mutants/catalogues/mutants.md
  npx raft-lab mutants --generated --sample 20
  npx raft-lab mutants --generated --lab 2H --mutant fields`,
    )
    .hook('preAction', obeying({ excludes: { '--variants': ['--mutant', '--variant', '--out'] } }))
    .action(async (options) => {
      if (options.generated) await testGenerated(options);
      else if (options.searchAlone) await testSearch(options);
      else await testLabs(options);
    });
}

function sampleOption<Flags extends string>(flags: Flags, meaning: string) {
  return new Option(flags, meaning)
    .argParser(upTo(1_000_000_000))
    .implies({ generated: true })
    .conflicts('mutant');
}

interface MutantsOptions {
  readonly mutant?: readonly string[];
  readonly variant?: readonly string[];
  readonly variants?: true;
  readonly services?: true;
  readonly lab?: string[];
  readonly scenario?: string[];
  readonly bases: number;
  readonly seeds?: number;
  readonly jobs?: number;
  readonly explained?: true;
  readonly out?: string;
  readonly sample?: number;
  readonly sampleSeed: number;
}

/** Grades hand-written mutants and variants. */
async function testLabs({ bases, seeds, jobs, out, ...options }: MutantsOptions): Promise<void> {
  const { isFoundByLuck, isMisjudged, mutationTest } = await import('../mutants/mutation-test.ts');
  const { blameLines, resultLine, summary } = await import('../mutants/report.ts');
  const { catalogueFiles, writeCatalogue } = await import('../mutants/catalogue.ts');
  const { isService } = await import('../mutants/services.ts');
  const { labs, rafts } = await selectTested(options);
  const hasVariants = rafts.some(({ kind }) => kind === 'variant');
  const hasRaftsAndServices = rafts.some(isService) && !rafts.every(isService);
  if (out !== undefined && (hasVariants || hasRaftsAndServices))
    throw new UsageError('--out needs either wrong Rafts or wrong services. Select one kind.');
  if (options.explained) refuseServices(labs, '--explained');
  const files = out === undefined ? null : catalogueFiles(out);

  const choice = {
    ...(options.scenario && {
      only: labs.flatMap(({ scenarios }) => scenarios.map(({ id }) => id)),
    }),
    ...(seeds === undefined ? {} : { seeds }),
  };
  // With --out and --scenario, only a part of the stored catalogue is renewed. A mutant may well pass these scenarios,
  // so it counts as a survivor only if no scenario in the whole catalogue kills it.
  const renewsScenarios = out !== undefined && options.scenario !== undefined;
  const results = await mutationTest({
    rafts,
    labs: labs.map(({ id }) => id),
    bases: Array.from({ length: bases }, (_, place) => 1 + place * BASE_STEP),
    ...choice,
    ...(jobs === undefined ? {} : { jobs }),
    onResult: (result) =>
      print(
        renewsScenarios
          ? [`played ${result.raft.id}`]
          : [resultLine(result), ...blameLines(result)],
      ),
  });

  const survivors = files === null ? [] : await writeCatalogue(files, results, choice);
  if (renewsScenarios) {
    print(['', `Renewed ${out}. Mutants without a killer: ${survivors.join(', ') || 'none'}.`]);
    process.exitCode = survivors.length === 0 ? 0 : 1;
    return;
  }
  print(['', ...summary(results, labs)]);
  const explained = !options.explained || (await explainAll(results));
  const isWrong = results.some((result) => isMisjudged(result) || isFoundByLuck(result));
  process.exitCode = explained && !isWrong ? 0 : 1;
}

/** Grades generated mutants. A survivor may still be correct, so it gets more tests that try to prove it wrong. */
async function testGenerated(options: MutantsOptions): Promise<void> {
  const { outcomesOf } = await import('../mutants/generated/outcomes.ts');
  const { isSettled, outcomeLines, outcomeSummary, meetsTarget, progressText } = await import(
    '../mutants/generated/report.ts'
  );
  const mutants = await selectGenerated(options);
  const progress = new ProgressLine();
  const known: GeneratedResult[] = [];
  const onResult = (result: GeneratedResult): void => {
    known.push(result);
    if (!isSettled(result) || options.mutant?.includes(result.mutant.id)) {
      progress.clear();
      print(outcomeLines(result));
    }
    progress.show(progressText(known, mutants.length));
  };
  const results = await outcomesOf(mutants, {
    program: TRIAL_PROGRAM,
    jobs: options.jobs,
    onProbed: ({ id }, done, total) => progress.show(`${id} with probes: ${done} of ${total} runs`),
    onResult,
  });
  progress.clear();
  print(['', ...outcomeSummary(results)]);
  process.exitCode = meetsTarget(results) ? 0 : 1;
}

/**
 * Selects generated mutants of the labs. By default, these are all that change a state field, and a sample of
 * Stryker's. `--sample` selects only the sample. `--mutant` selects by id, where the word `fields` means all that
 * change a field.
 */
async function selectGenerated({ mutant: ids, lab, sample, sampleSeed }: MutantsOptions) {
  const { allLabs } = await import('../../labs/optional.ts');
  const { hosts, mutantsOfHost, sampleOf } = await import('../mutants/generated/generate.ts');
  const { labsOf } = await import('../mutants/labs.ts');
  const { requireSupport, selectLabs } = await import('./common/selection.ts');
  const labs = lab === undefined ? allLabs : selectLabs({ lab });
  if (lab !== undefined) requireSupport(labs, 'mutants');
  await (await import('./common/tools.ts')).installTools();
  // A host is a correct Raft or service, from which mutants are generated.
  const labIds = labs.map(({ id }) => id);
  const hostsOfLabs = hosts.filter((host) => labsOf(host).some(({ id }) => labIds.includes(id)));
  const all = (await Promise.all(hostsOfLabs.map(mutantsOfHost))).flat();
  const unknown = ids?.find((name) => name !== 'fields' && all.every(({ id }) => id !== name));
  if (unknown !== undefined) {
    throw new UsageError(
      `There is no generated mutant ${unknown}${lab === undefined ? '' : ' in these labs'}. An id is host/file:line:column:number, such as ${all[0]?.id}, and changes when its line moves.`,
    );
  }

  const ofStryker = all.filter(({ field }) => field === undefined);
  const drawn = new Set(
    ids ? [] : sampleOf(ofStryker, { count: sample ?? SAMPLE, seed: sampleSeed }),
  );
  const wantsFields = ids === undefined ? sample === undefined : ids.includes('fields');
  const chosen = all.filter(
    (mutant) => drawn.has(mutant) || ids?.includes(mutant.id) || (wantsFields && mutant.field),
  );
  print([`Running ${chosen.length} of ${all.length} generated mutants.`]);
  return chosen;
}

/**
 * Runs only the search on each Raft. The command fails if the search blames a correct Raft, not if it misses a mutant.
 */
async function testSearch(options: MutantsOptions): Promise<void> {
  const { isBlamed, searchAlone, searchedLine, searchedSummary } = await import(
    '../mutants/generated/search-alone.ts'
  );
  const { labs, rafts } = await selectTested(options);
  refuseServices(labs, '--search-alone');
  const results = await searchAlone(rafts, {
    labs: labs.map(({ id }) => id),
    program: TRIAL_PROGRAM,
    jobs: options.jobs,
    onResult: (result) => print([searchedLine(result)]),
  });
  print(['', ...searchedSummary(results)]);
  process.exitCode = results.some(isBlamed) ? 1 : 0;
}

/**
 * Selects the hand-written Rafts or services to test, and the labs to run on them. Without `--mutant` and `--variant`,
 * these are all mutants of the selected labs, or all variants with `--variants`.
 */
async function selectTested(options: Omit<MutantsOptions, 'bases'>) {
  const { allLabs } = await import('../../labs/optional.ts');
  const { findBrokenEdits } = await import('../mutants/edits.ts');
  const { allRaftLabs, labsOf } = await import('../mutants/labs.ts');
  const { testedServices } = await import('../mutants/services.ts');
  const { testedRafts } = await import('../mutants/tested-rafts.ts');
  const { requireSupport, selectLabs } = await import('./common/selection.ts');
  const { mutant = [], variant = [], variants = false } = options;
  const all = [...testedRafts, ...testedServices];
  const names = [...mutant, ...variant];
  const unknown = names.find((name) => all.every(({ id }) => id !== name));
  if (unknown !== undefined) {
    const advice = unknown.includes(':')
      ? 'For a generated mutant, add --generated.'
      : 'grader/mutants/catalogues/mutants.md lists them all, and grader/mutants/catalogues/wrong-services.md the services.';
    throw new UsageError(`There is no Raft ${unknown}. ${advice}`);
  }

  const namesNoLab = options.lab === undefined && options.scenario === undefined;
  let selected: readonly Lab[];
  if (options.services) selected = serviceLabs(allLabs);
  else if (namesNoLab) selected = allRaftLabs;
  else selected = selectLabs(options);
  requireSupport(selected, 'mutants');

  // A mutant belongs to one lab, while a variant plays all labs for which it is correct.
  const plays = (raft: TestedRaft, { id }: Lab): boolean =>
    raft.kind === 'mutant' ? raft.lab === id : labsOf(raft).some((lab) => lab.id === id);
  const wantedKind = variants ? 'variant' : 'mutant';
  const rafts = all.filter((raft) => {
    if (names.length > 0) return names.includes(raft.id);
    return raft.kind === wantedKind && selected.some((lab) => plays(raft, lab));
  });
  // A mutant is a list of edits to a correct Raft. An edit breaks when the text that it replaces has changed.
  const broken = findBrokenEdits(rafts);
  if (broken.length > 0) {
    throw new UsageError(['Fix these edits in grader/mutants:', ...broken].join('\n'));
  }

  // If the command line names only Rafts, they decide which labs run.
  const labs =
    namesNoLab && names.length > 0
      ? allLabs.filter((lab) => rafts.some((raft) => plays(raft, lab)))
      : selected;
  return { labs, rafts };
}

function refuseServices(labs: readonly Lab[], option: string): void {
  const [lab] = serviceLabs(labs);
  if (lab === undefined) return;
  throw new UsageError(`${option} needs a Raft, but lab ${lab.id} judges a service. Leave it out.`);
}

/** Prints for each mutant the step that the specification forbids. Returns false if a mutant remains unexplained. */
async function explainAll(results: readonly MutationResult[]): Promise<boolean> {
  const { allRaftLabs: labs } = await import('../mutants/labs.ts');
  const { loadSpecification } = await import('../formal/conformance/spec-source.ts');
  const { specVerdict, verdictLine, verdictSummary } = await import('../mutants/spec-verdict.ts');
  const spec = await loadSpecification();
  const verdicts = [];
  print(['']);
  const { NO_SLOW_DISKS } = await import('../formal/conformance/run-reader.ts');
  // The specification has no slow disks, so it cannot judge the Rafts of lab 2H.
  const isOf2H = (raft: TestedRaft) =>
    raft.kind === 'mutant' ? raft.lab === '2H' : raft.hasSlowDisk;
  const judged = results.filter(({ raft }) => !isOf2H(raft));
  if (judged.length < results.length) print([NO_SLOW_DISKS]);
  if (judged.length === 0) return false;
  for (const result of judged) {
    const verdict = await specVerdict(result, { spec, labs });
    if (verdict === null) continue;
    print([verdictLine(verdict)]);
    verdicts.push(verdict);
  }
  print(verdictSummary(verdicts));
  return verdicts.every(({ kind }) => kind !== 'not explained');
}
