/**
 * `raft-lab bench`: measures the speed of the simulator, or of another part of the kit that an option selects.
 *
 * The measurements are in `bench/`. Each function here checks that one of them can run, and prints its lines.
 */
import { writeFile } from 'node:fs/promises';
import { dirname, join } from 'node:path';
import { type CommandUnknownOpts, Option } from '@commander-js/extra-typings';
import { UsageError } from './command-line.ts';
import { upTo } from './common/options.ts';
import { print } from './common/terminal.ts';
import { inKit } from './places.ts';

/** Two small models, and the largest that both checkers finish within three minutes. */
const MODELS = ['MCFigure8', 'MCElected', 'MCPipelining'];

/** The default sizes of the key-value store for `--catch-up`. */
const STORES_MB = ['30', '300'];

const EXAMPLES = `
Examples:
  npx raft-lab bench
  npx raft-lab bench --checker MCElected
  npx raft-lab bench --go
  npx raft-lab bench --grading ../older-kit
  npx raft-lab bench --site ../older-kit
  npx raft-lab bench --search 600`;

/** An option with an optional value, such as `--catch-up`, is `true` if the command line gives it no value. */
export function addBench(program: CommandUnknownOpts): void {
  program
    .command('bench', { hidden: true }) // See docs/contributors/measuring.md.
    .description('Measure the speed of the simulator.')
    .option(
      '--checker [models...]',
      'compare the built-in model checker with TLC instead; needs Java and Linux',
    )
    .option(
      '--grading <folder>',
      'instead, compare the processor time of one run, a whole grading and kit students with that in another installed clone of the kit; needs Linux',
    )
    .option(
      '--site <folder>',
      'instead, time site --serve, and compare the processor time of a whole site with that in another installed clone; needs Linux, replaces out/site and empties the caches of both clones',
    )
    .option(
      '--wait <folder>',
      'instead, compare the time until lab reports the failure of a wrong Raft with that in another installed clone; needs Linux',
    )
    .addOption(
      new Option(
        '--class [part]',
        'instead, compare the costs of class grade --check and class report for 200 and 2,000 submissions; needs Linux',
      ).choices(['check', 'report'] as const),
    )
    .option(
      '--service',
      'instead, measure a grading of labs 3A to 3D, and run the reference service on all correct Rafts; needs Linux',
    )
    .option(
      '--go [scenario...]',
      'instead, compare the processor time of a grading in Go with that in TypeScript, and measure lab --watch in Go; with --service, compare labs 3A to 3D; needs Linux and Go',
    )
    .option('--shrink', 'measure the shortening of failed runs instead, on all mutants')
    .option('--viewer', 'instead, measure the speed of the pictures in Chromium')
    .option(
      '--watch',
      'instead, measure lab --watch: the time to a verdict, and the use of all cores',
    )
    .option('--etcd', 'instead, compare the write throughput of real servers with that of etcd')
    .option('--catch-up [megabytes...]', 'instead, measure a follower that returns; needs Linux')
    .option('--go-cluster', 'instead, compare the writes of real servers in Go and TypeScript')
    .addOption(
      new Option(
        '--search [seconds]',
        'instead, measure the search command on wrong and correct Rafts; the number is the processor time for the correct ones',
      )
        .argParser(upTo(86_400))
        .preset(60),
    )
    .addHelpText('after', EXAMPLES)
    .action(async ({ checker, grading, site, shrink, search, etcd, viewer, watch, ...others }) => {
      if (etcd) {
        await measureWritesAgainstEtcd();
      } else if (others.goCluster) {
        await measureWritesInGo();
      } else if (others.catchUp !== undefined) {
        await measureReturningFollower(others.catchUp === true ? STORES_MB : others.catchUp);
      } else if (grading !== undefined) {
        await measureGrading(grading);
      } else if (site !== undefined) {
        await measureSite(site);
      } else if (others.wait !== undefined) {
        await measureWaits(others.wait);
      } else if (others.class !== undefined) {
        await measureClasses(others.class === true ? ['check', 'report'] : [others.class]);
      } else if (others.go !== undefined) {
        await measureInGo(others.go === true ? [] : others.go, { isService: others.service });
      } else if (others.service) {
        await measureLab3();
      } else if (viewer) {
        await measurePictures();
      } else if (watch) {
        const { measureWatch } = await import('./bench/watch.ts');
        for await (const line of measureWatch()) print([line]);
      } else if (shrink) {
        const { measureShrinking } = await import('./bench/shrink.ts');
        for await (const line of measureShrinking()) print([line]);
      } else if (search !== undefined) {
        const { measureSearch } = await import('./bench/search.ts');
        for await (const line of measureSearch(search)) print([line]);
      } else if (checker === undefined) await measureEngine();
      else await compareCheckers(checker === true ? MODELS : checker);
    });
}

async function measureEngine(): Promise<void> {
  const { execa } = await import('execa');
  const { buildProgram } = await import('../grade/build.ts');
  const { bundle } = await import('../sandbox/compile/bundle.ts');
  const { measureLevels } = await import('./bench/levels.ts');
  // The measurements run in processes of their own, which get the reference already compiled.
  const script = await buildProgram('grader/cli/bench/measure.ts');
  const submission = join(dirname(script), 'reference.json');
  const bundled = await bundle(inKit('reference'));
  await writeFile(submission, JSON.stringify(bundled));
  print(['Measuring. Each figure is the median of several rounds.', '']);
  await execa(process.execPath, [script, submission], { stdio: 'inherit' });
  const program = await buildProgram('grader/cli/bench/pace.ts');
  for await (const line of measureLevels(program, bundled)) print([line]);
}

async function measureGrading(other: string): Promise<void> {
  const { canMeasure } = await import('./bench/cost.ts');
  const { compareGradings, requireClone } = await import('./bench/grading.ts');
  if (!canMeasure) throw new UsageError('bench --grading needs Linux.');
  requireClone(other);
  print(['Measuring, which takes minutes. The two clones take turns.', '']);
  for await (const line of compareGradings(inKit('.'), other)) print([line]);
}

async function measureSite(other: string): Promise<void> {
  const { canMeasure } = await import('./bench/cost.ts');
  const { requireClone } = await import('./bench/grading.ts');
  const { compareSites } = await import('./bench/site.ts');
  if (!canMeasure) throw new UsageError('bench --site needs Linux.');
  requireClone(other);
  print(['Measuring. Each clone builds its whole site without a cache, which takes minutes.', '']);
  for await (const line of compareSites(inKit('.'), other)) print([line]);
}

async function measureWaits(other: string): Promise<void> {
  const { canMeasure } = await import('./bench/cost.ts');
  const { requireClone } = await import('./bench/grading.ts');
  const { compareWaits } = await import('./bench/wait.ts');
  if (!canMeasure) throw new UsageError('bench --wait needs Linux.');
  requireClone(other);
  print(['Measuring, which takes minutes. The two clones take turns.', '']);
  for await (const line of compareWaits(inKit('.'), other)) print([line]);
}

async function measureClasses(parts: readonly string[]): Promise<void> {
  const { canMeasure } = await import('./bench/cost.ts');
  const { measureClass } = await import('./bench/class.ts');
  if (!canMeasure) throw new UsageError('bench --class needs Linux.');
  print(['Measuring, which takes minutes. The memory is that of the main process.', '']);
  for await (const line of measureClass(parts)) print([line]);
}

async function measureLab3(): Promise<void> {
  const { canMeasure } = await import('./bench/cost.ts');
  const { measureService } = await import('./bench/service.ts');
  if (!canMeasure) throw new UsageError('bench --service needs Linux.');
  print(['Measuring, which takes a minute.', '']);
  for await (const line of measureService()) print([line]);
}

async function measureInGo(
  scenarios: readonly string[],
  { isService }: { readonly isService: boolean | undefined },
): Promise<void> {
  const { canMeasure } = await import('./bench/cost.ts');
  const { measureGo, measureGoService } = await import('./bench/go.ts');
  if (!canMeasure) throw new UsageError('bench --go needs Linux.');
  print(['Measuring, which takes minutes. The two languages take turns.', '']);
  for await (const line of isService ? measureGoService() : measureGo(scenarios)) print([line]);
}

async function measurePictures(): Promise<void> {
  const { measureViewer } = await import('./bench/viewer.ts');
  for await (const line of measureViewer()) print([line]);
}

async function measureWritesAgainstEtcd(): Promise<void> {
  const { compareWithEtcd } = await import('./bench/etcd.ts');
  const { prepareSubmission, withDisks } = await import('./cluster/prepare-submission.ts');
  const reads = 'log'; // As with `--reads log`, the servers run the kit's service.
  const submission = await prepareSubmission(inKit('reference'), reads);
  if (submission === null) return;
  print(['Measuring. Each figure is the median of several rounds.', '']);
  await withDisks(async (disks) => {
    for await (const line of compareWithEtcd(submission, disks)) print([line]);
  });
}

async function measureWritesInGo(): Promise<void> {
  const { compareLanguages } = await import('./bench/etcd.ts');
  const { GO_SOLUTION } = await import('./bench/grading.ts');
  const { prepareSubmission, withDisks } = await import('./cluster/prepare-submission.ts');
  const inGo = await prepareSubmission(inKit(GO_SOLUTION));
  const inTypeScript = await prepareSubmission(inKit('reference'));
  if (inGo === null || inTypeScript === null) return;
  print(['Measuring. Each figure is the median of several rounds.', '']);
  await withDisks(async (disks) => {
    for await (const line of compareLanguages([inGo, inTypeScript], disks)) print([line]);
  });
}

async function measureReturningFollower(sizes: readonly string[]): Promise<void> {
  const { canMeasure } = await import('./bench/cost.ts');
  const { measureCatchUp } = await import('./bench/catch-up.ts');
  if (!canMeasure) throw new UsageError('bench --catch-up needs Linux.');
  const megabytes = sizes.map(Number);
  if (!megabytes.every((size) => Number.isInteger(size) && size > 0)) {
    throw new UsageError('--catch-up takes the sizes of stores in MB, such as 30.');
  }
  print(['Measuring, which takes minutes.', '']);
  for await (const line of measureCatchUp(megabytes)) print([line]);
}

async function compareCheckers(names: readonly string[]): Promise<void> {
  const { measureChecker } = await import('./bench/checker.ts');
  const { canMeasure } = await import('./bench/cost.ts');
  const { findByName } = await import('./spec/model-names.ts');
  const { tlcJar } = await import('./spec/tlc-check.ts');
  if (!canMeasure) throw new UsageError('bench --checker needs Linux.');
  const spec = inKit('spec');
  const models = await findByName(spec, names, {});
  const jar = await tlcJar();
  print(['Measuring. Each figure is the median of three rounds. TLC has one thread.', '']);
  for (const { name } of models) {
    const places = { spec, jar, out: inKit('out/bench') };
    for await (const line of measureChecker(name, places)) print([line]);
  }
}
