/** Runs TLC in a folder with all modules, and reads its output. */
import { mkdir, mkdtemp, readdir, readFile, rm, writeFile } from 'node:fs/promises';
import { join, resolve } from 'node:path';
import { execa } from 'execa';
import type { StateCounts } from '../check/search.ts';
import { plainConfig } from '../syntax/config.ts';
import { type Ending, endingOf } from './ending.ts';
import { countsOf } from './messages.ts';
import { type Job, moduleFolders } from './models.ts';

export interface RunOptions {
  readonly jar: string;
  readonly workers: number;
  /** The least number of random behaviours to check; by default TLC checks all states. */
  readonly behaviours?: number;
  /** The number of states in a random behaviour. */
  readonly depth?: number;
  readonly coverage?: boolean;
  /** Further options of Java. */
  readonly javaOptions?: readonly string[];
  readonly onProgress?: (counts: StateCounts) => void;
}

/** The result of a run of TLC. */
export interface TlcRun {
  /** The folder of this run alone, with all modules and the configuration. */
  readonly folder: string;
  readonly ending: Ending;
  readonly counts: StateCounts | undefined;
  readonly seconds: number;
  /** True if several machines took part. Then only `distinct` is comparable, and the trace has only the last step. */
  readonly distributed: boolean;
  readonly output: string;
}

/**
 * Checks a job in a new folder. The folder is kept, so that you can start TLC there by hand.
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
  const folder = await newRunFolder(spec, out, job);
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
    if (DEAD_THREAD.test(seen.slice(-part.length - LINE_MAX))) running.kill();
  });
  const { all: output } = await running;
  await rm(join(folder, 'states'), { recursive: true, force: true });
  const seconds = (performance.now() - began) / 1_000;
  return {
    folder,
    ending: endingOf(output, job.config),
    counts: countsOf(output),
    seconds,
    distributed: false,
    output,
  };
}

/** Deletes the folder of a run that has nothing to show. */
export async function removeRun({ folder }: TlcRun): Promise<void> {
  await rm(folder, { recursive: true, force: true });
}

/** Java's line about a thread that an error has ended, such as a stack overflow. TLC would wait for it forever. */
const DEAD_THREAD = /\nException in thread .*\n/;
const LINE_MAX = 1_000;

/** TLC gives each worker the same number of random behaviours, so it cannot take every total. */
export function behavioursPerWorker(behaviours: number, workers: number): number {
  return Math.ceil(behaviours / workers);
}

/** The number of states in a random behaviour, unless a model needs more. */
export const TLC_DEPTH = 60;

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
  const { jar, workers, behaviours, depth = TLC_DEPTH, coverage = false } = options;
  const each = behaviours === undefined ? null : behavioursPerWorker(behaviours, workers);
  return [
    ...JAVA_OPTIONS,
    ...(options.javaOptions ?? []),
    ...['-cp', resolve(jar), 'tlc2.TLC'],
    ...['-tool', '-workers', String(workers), '-metadir', 'states'],
    ...(each === null ? [] : ['-simulate', `num=${each}`, '-depth', `${depth}`]),
    ...(coverage ? ['-coverage', '1'] : []),
    job.root,
  ];
}

/** Writes a job into a new folder in `out`, which no other run shares, and returns its path. */
export async function newRunFolder(spec: string, out: string, job: Job): Promise<string> {
  await mkdir(out, { recursive: true });
  const folder = await mkdtemp(resolve(out, `${job.name}-`));
  await layOut(spec, folder, job);
  return folder;
}

/** Writes all modules and the configuration of a job into a folder. */
export async function layOut(spec: string, folder: string, job: Job): Promise<void> {
  const files: Record<string, string | Uint8Array> = {};
  for (const from of moduleFolders(spec)) {
    const names = await readdir(from);
    const modules = names.filter((file) => !file.startsWith('.') && file.endsWith('.tla'));
    // If two folders have a module of the same name, the first one wins.
    for (const file of modules) files[file] ??= await readFile(join(from, file));
  }
  await mkdir(folder, { recursive: true });
  const config = plainConfig(job.config, `${job.name}.cfg`);
  const all = { ...files, ...job.modules, [`${job.root}.cfg`]: config };
  for (const [file, content] of Object.entries(all)) await writeFile(join(folder, file), content);
}
