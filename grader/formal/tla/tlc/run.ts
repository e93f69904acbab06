/** Runs TLC in a folder with all modules, and reads its output. */
import { mkdir, readdir, readFile, rm, writeFile } from 'node:fs/promises';
import { join, resolve } from 'node:path';
import { execa } from 'execa';
import type { StateCounts } from '../check/search.ts';
import { withPlainSpaces } from '../syntax/config.ts';
import { type Ending, endingOf } from './ending.ts';
import { countsOf } from './messages.ts';
import { type Job, moduleFolders } from './models.ts';

export interface RunOptions {
  readonly jar: string;
  readonly workers: number;
  /** The number of random behaviours to check; by default TLC checks all states. */
  readonly behaviours?: number;
  /** The number of states in a random behaviour. */
  readonly depth?: number;
  readonly coverage?: boolean;
  readonly onProgress?: (counts: StateCounts) => void;
}

/** The result of a run of TLC. */
export interface TlcRun {
  readonly ending: Ending;
  readonly counts: StateCounts | undefined;
  readonly seconds: number;
  /** True if several machines took part. Then only `distinct` is comparable, and the trace has only the last step. */
  readonly distributed: boolean;
  readonly output: string;
}

/**
 * Checks a job in its own folder. The folder is kept, so that you can start TLC there by hand.
 *
 * @param spec - The folder with the specification.
 * @param out - The folder for all runs.
 */
export async function runTlc(
  spec: string,
  out: string,
  job: Job,
  options: RunOptions,
): Promise<TlcRun> {
  const { onProgress } = options;
  const folder = resolve(out, job.name);
  await layOut(spec, folder, job);
  const began = performance.now();
  const running = execa('java', javaArguments(job, options), {
    cwd: folder,
    reject: false,
    all: true,
  });
  // TLC prints a line with `Progress(` from time to time. Each one updates the counts.
  let seen = '';
  running.all.on('data', (part: Buffer) => {
    seen += part.toString();
    const counts = part.includes('Progress(') ? countsOf(seen) : undefined;
    if (counts !== undefined) onProgress?.(counts);
  });
  const { all: output } = await running;
  await rm(join(folder, 'states'), { recursive: true, force: true });
  const seconds = (performance.now() - began) / 1_000;
  return {
    ending: endingOf(output, job.config),
    counts: countsOf(output),
    seconds,
    distributed: false,
    output,
  };
}

/**
 * The Java options for every TLC process.
 *
 * Each run gets its own temporary folder. TLC unpacks its standard modules there and deletes them on exit, so in a
 * shared folder it would delete files that another run is still reading. The encoding and the locale are fixed, so
 * that TLC prints the same text on every machine.
 */
export const JAVA_OPTIONS: readonly string[] = [
  '-XX:+UseParallelGC',
  '-Djava.io.tmpdir=.',
  ...[
    '-Dfile.encoding=UTF-8',
    '-Dstdout.encoding=UTF-8',
    '-Duser.language=en',
    '-Duser.country=US',
  ],
];

/** Returns the arguments of `java` to check a job in the folder that {@link layOut} has written. */
export function javaArguments(job: Job, options: RunOptions): readonly string[] {
  const { jar, workers, behaviours, depth = 60, coverage = false } = options;
  return [
    ...JAVA_OPTIONS,
    ...['-cp', resolve(jar), 'tlc2.TLC'],
    ...['-tool', '-workers', String(workers), '-metadir', 'states'],
    ...(behaviours === undefined ? [] : ['-simulate', `num=${behaviours}`, '-depth', `${depth}`]),
    ...(coverage ? ['-coverage', '1'] : []),
    job.root,
  ];
}

/** Writes all modules and the configuration of a job into an empty folder. */
export async function layOut(spec: string, folder: string, job: Job): Promise<void> {
  // The modules are read first, because the folder of an earlier run can be the specification of this one.
  const files: Record<string, string | Uint8Array> = {};
  for (const from of moduleFolders(spec)) {
    const names = await readdir(from);
    const modules = names.filter((file) => !file.startsWith('.') && file.endsWith('.tla'));
    // If two folders have a module of the same name, the first one wins.
    for (const file of modules) files[file] ??= await readFile(join(from, file));
  }
  await rm(folder, { recursive: true, force: true });
  await mkdir(folder, { recursive: true });
  const all = { ...files, ...job.modules, [`${job.root}.cfg`]: withPlainSpaces(job.config) };
  for (const [file, content] of Object.entries(all)) await writeFile(join(folder, file), content);
}
