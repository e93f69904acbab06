/**
 * The program behind `raft-lab bench`. It measures the speed of the simulator, or of another part of the kit that an
 * option selects.
 *
 * Each function here checks that one of the measurements can run, and prints its lines.
 */

import { dirname, join } from 'node:path';
import { Command, type CommandUnknownOpts, Option } from '@commander-js/extra-typings';
import { run, UsageError } from '../cli/command-line.ts';
import { print } from '../cli/common/terminal.ts';
import { inKit } from '../cli/places.ts';
import { writeKitFile } from '../output/file.ts';

/** Two small models, and the largest that both checkers finish within three minutes. */
const MODELS = ['MCFigure8', 'MCElected', 'MCPipelining'];

/** The default size of the key-value store for `--catch-up`. */
const STORES_MB = ['30'];

const EXAMPLES = `
Examples:
  npx raft-lab bench
  npx raft-lab bench --checker MCElected
  npx raft-lab bench --go
  npx raft-lab bench --grading ../older-kit
  npx raft-lab bench --site ../older-kit`;

/** An option with an optional value, such as `--catch-up`, is `true` if the command line gives it no value. */
function benchCommand(): CommandUnknownOpts {
  return new Command('npx raft-lab bench')
    .exitOverride()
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
    .option(
      '--go [scenario...]',
      'instead, compare the processor time of a grading in Go with that in TypeScript, and measure lab --watch in Go; needs Linux and Go',
    )
    .addOption(new Option('--service', 'with --go: compare labs 3A to 3D').implies({ go: true }))
    .option(
      '--watch',
      'instead, measure lab --watch: the time to a verdict, and the use of all cores',
    )
    .option(
      '--repositories [count]',
      'instead, compare a grading of repositories with one of their last states; needs Linux and Git',
    )
    .option('--etcd', 'instead, compare the write throughput of real servers with that of etcd')
    .option('--catch-up [megabytes...]', 'instead, measure a follower that returns; needs Linux')
    .option('--go-cluster', 'instead, compare the writes of real servers in Go and TypeScript')
    .addHelpText('after', EXAMPLES)
    .action(async ({ checker, grading, site, etcd, watch, ...others }) => {
      if (etcd) {
        await measureWritesAgainstEtcd();
      } else if (others.goCluster) {
        await measureWritesInGo();
      } else if (others.catchUp !== undefined) {
        await measureReturningFollower(others.catchUp === true ? STORES_MB : others.catchUp);
      } else if (others.repositories !== undefined) {
        await measureHistories(others.repositories === true ? '100' : others.repositories);
      } else if (grading !== undefined) {
        await measureGrading(grading);
      } else if (site !== undefined) {
        await measureSite(site);
      } else if (others.wait !== undefined) {
        await measureWaits(others.wait);
      } else if (others.go !== undefined) {
        await measureInGo(others.go === true ? [] : others.go, { isService: others.service });
      } else if (watch) {
        const { measureWatch } = await import('./watch.ts');
        for await (const line of measureWatch()) print([line]);
      } else if (checker === undefined) await measureEngine();
      else await compareCheckers(checker === true ? MODELS : checker);
    });
}

async function measureEngine(): Promise<void> {
  const { execa } = await import('execa');
  const { buildProgram } = await import('../grade/build.ts');
  const { bundle } = await import('../sandbox/compile/bundle.ts');
  const { measureLevels } = await import('./levels.ts');
  // The measurements run in processes of their own, which get the reference already compiled.
  const script = await buildProgram('grader/bench/measure.ts');
  const submission = join(dirname(script), 'reference.json');
  const bundled = await bundle(inKit('reference'));
  writeKitFile(submission, JSON.stringify(bundled));
  print(['Measuring. Each figure is the median of several rounds.', '']);
  await execa(process.execPath, [script, submission], { stdio: 'inherit' });
  const program = await buildProgram('grader/bench/pace.ts');
  for await (const line of measureLevels(program, bundled)) print([line]);
}

async function measureGrading(other: string): Promise<void> {
  const { canMeasure } = await import('./cost.ts');
  const { compareGradings, requireClone } = await import('./grading.ts');
  if (!canMeasure) throw new UsageError('bench --grading needs Linux.');
  requireClone(other);
  print(['Measuring, which takes minutes. The two clones take turns.', '']);
  for await (const line of compareGradings(inKit('.'), other)) print([line]);
}

async function measureHistories(count: string): Promise<void> {
  const { canMeasure } = await import('./cost.ts');
  const { measureRepositories } = await import('./repositories.ts');
  if (!canMeasure) throw new UsageError('bench --repositories needs Linux.');
  if (!/^[1-9]\d*$/.test(count))
    throw new UsageError('--repositories takes a number of students, such as 100.');
  print(['Measuring, which takes minutes.', '']);
  for await (const line of measureRepositories(Number(count))) print([line]);
}

async function measureSite(other: string): Promise<void> {
  const { canMeasure } = await import('./cost.ts');
  const { requireClone } = await import('./grading.ts');
  const { compareSites } = await import('./site.ts');
  if (!canMeasure) throw new UsageError('bench --site needs Linux.');
  requireClone(other);
  print(['Measuring. Each clone builds its whole site without a cache, which takes minutes.', '']);
  for await (const line of compareSites(inKit('.'), other)) print([line]);
}

async function measureWaits(other: string): Promise<void> {
  const { canMeasure } = await import('./cost.ts');
  const { requireClone } = await import('./grading.ts');
  const { compareWaits } = await import('./wait.ts');
  if (!canMeasure) throw new UsageError('bench --wait needs Linux.');
  requireClone(other);
  print(['Measuring, which takes minutes. The two clones take turns.', '']);
  for await (const line of compareWaits(inKit('.'), other)) print([line]);
}

async function measureInGo(
  scenarios: readonly string[],
  { isService }: { readonly isService: boolean | undefined },
): Promise<void> {
  const { canMeasure } = await import('./cost.ts');
  const { measureGo, measureGoService } = await import('./go.ts');
  if (!canMeasure) throw new UsageError('bench --go needs Linux.');
  print(['Measuring, which takes minutes. The two languages take turns.', '']);
  for await (const line of isService ? measureGoService() : measureGo(scenarios)) print([line]);
}

async function measureWritesAgainstEtcd(): Promise<void> {
  const { compareWithEtcd } = await import('./etcd.ts');
  const { prepareSubmission, withDisks } = await import('../cli/cluster/prepare-submission.ts');
  const reads = 'log'; // As with `--reads log`, the servers run the kit's service.
  const submission = await prepareSubmission(inKit('reference'), reads);
  if (submission === null) return;
  print(['Measuring. Each figure is the median of several rounds.', '']);
  await withDisks(async (disks) => {
    for await (const line of compareWithEtcd(submission, disks)) print([line]);
  });
}

async function measureWritesInGo(): Promise<void> {
  const { compareLanguages } = await import('./etcd.ts');
  const { GO_SOLUTION } = await import('./grading.ts');
  const { prepareSubmission, withDisks } = await import('../cli/cluster/prepare-submission.ts');
  const inGo = await prepareSubmission(inKit(GO_SOLUTION));
  const inTypeScript = await prepareSubmission(inKit('reference'));
  if (inGo === null || inTypeScript === null) return;
  print(['Measuring. Each figure is the median of several rounds.', '']);
  await withDisks(async (disks) => {
    for await (const line of compareLanguages([inGo, inTypeScript], disks)) print([line]);
  });
}

async function measureReturningFollower(sizes: readonly string[]): Promise<void> {
  const { canMeasure } = await import('./cost.ts');
  const { measureCatchUp } = await import('./catch-up.ts');
  if (!canMeasure) throw new UsageError('bench --catch-up needs Linux.');
  const megabytes = sizes.map(Number);
  if (!megabytes.every((size) => Number.isInteger(size) && size > 0)) {
    throw new UsageError('--catch-up takes the sizes of stores in MB, such as 30.');
  }
  print(['Measuring, which takes minutes.', '']);
  for await (const line of measureCatchUp(megabytes)) print([line]);
}

async function compareCheckers(names: readonly string[]): Promise<void> {
  const { measureChecker } = await import('./checker.ts');
  const { canMeasure } = await import('./cost.ts');
  const { findByName } = await import('../cli/spec/model-names.ts');
  const { tlcJar } = await import('../cli/spec/tlc/tlc-run.ts');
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

await run(benchCommand());
