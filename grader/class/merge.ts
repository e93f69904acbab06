/**
 * Makes a new results folder from stored ones. Merged shards are the same as if the whole class had been graded on one
 * machine.
 */

import { readFile } from 'node:fs/promises';
import { join } from 'node:path';
import type { AppliedCourse } from '../grade/course/applied-course.ts';
import { OutputFolder } from '../output/folder.ts';
import { weakest } from '../sandbox/launch/level.ts';
import { ClassError } from './class-error.ts';
import { namesIn, ResultsDirectory } from './directory.ts';
import { differences, type Manifest } from './manifest.ts';
import { BASE_FILE, rememberedFolders, rememberFolders } from './remembered-folders.ts';
import { asScoredBy } from './rescored.ts';
import { type OtherGradings, writeSummaries } from './summaries.ts';
import { linksOf, termHashesOf } from './term.ts';
import { isWritable, termFor, termOfResults, withLostFacts } from './term-file/place.ts';
import { recordGrading, statedTime } from './term-file/record-grading.ts';
import { readTermFacts } from './term-file/store.ts';
import { readUngraded, writeUngraded } from './ungraded.ts';

type MergeOptions = OtherGradings & { readonly course?: AppliedCourse | null };

/**
 * Writes the results of all shards into the folder `out`. Returns the number of submissions.
 *
 * @throws ClassError if `paths` is not the complete set of shards of one grading.
 * @throws OutputError if `out` is not empty.
 */
export async function merge(
  paths: readonly string[],
  out: string,
  options: MergeOptions = {},
): Promise<number> {
  const { course = null } = options;
  const shards = await Promise.all(paths.map((path) => ResultsDirectory.open(path)));
  checkShards(shards);
  const scored = await Promise.all(shards.map((shard) => asScoredBy(course, shard)));
  const [first] = scored;
  if (first === undefined) throw new ClassError('name the folders of all shards');
  const sandbox = weakest(shards.map(({ manifest }) => manifest.sandbox));
  const courseFile = course?.course.file;
  const term = first.manifest.isFinal ? undefined : termFor(out, courseFile);
  const links = await linksOf(out, { course: courseFile, term });
  const time = await timeOfShards(shards, courseFile);
  const count = await writeAll(scored, out, {
    ...options,
    manifest: { ...first.manifest, ...links, sandbox, shard: null },
  });
  if (term !== undefined)
    await recordGrading(term, { results: out, download: out, time }, course?.course);
  return count;
}

/** Returns the time of the download, if the instructor has stated one for each shard, and this machine has their facts. */
async function timeOfShards(
  shards: readonly ResultsDirectory[],
  courseFile: string | undefined,
): Promise<number | undefined> {
  let earliest = Infinity;
  for (const shard of shards) {
    const term = termOfResults(shard, courseFile);
    const time = term && statedTime(await readTermFacts(term), await termHashesOf(shard));
    if (!time) return undefined;
    earliest = Math.min(earliest, time);
  }
  return earliest;
}

/** Writes a copy of a results folder, as `asScoredBy` shows it. Returns the number of submissions. */
export async function rescore(
  from: ResultsDirectory,
  out: string,
  options: MergeOptions,
): Promise<number> {
  refuseShard(from);
  const course = options.course?.course.file;
  const recorded = from.manifest.term === null ? undefined : join(from.path, from.manifest.term);
  const term = recorded && (termOfResults(from, course) ?? recorded);
  const links = await linksOf(out, { course, term, from });
  const manifest = { ...from.manifest, ...links };
  const count = await writeAll([from], out, { ...options, manifest });
  if (term === undefined || !isWritable(term)) return count;
  // If the term has lost the facts of the original, the gradebook must notice that in the copy too.
  const lost = await withLostFacts([from], await readTermFacts(term));
  if (lost.length === 0)
    await recordGrading(term, { results: out, download: out }, options.course?.course);
  return count;
}

export function refuseShard({ path, manifest }: ResultsDirectory): void {
  if (manifest.shard !== null) throw new ClassError(`${path} is a shard; merge the shards first`);
}

/** Writes the submissions of all parts into a new folder, which appears only when it is complete. */
async function writeAll(
  parts: readonly ResultsDirectory[],
  out: string,
  { manifest, ...others }: OtherGradings & { readonly manifest: Manifest },
): Promise<number> {
  const paths = parts.map(({ path }) => path);
  for (const path of paths) {
    // A grading writes this file after its last submission.
    if ((await namesIn(path)).includes('grades.csv')) continue;
    throw new ClassError(`the grading in ${path} is not finished; continue it with --resume`);
  }
  const inputs = [...paths, ...(others.earlierClasses ?? []).map(({ path }) => path)];
  return new OutputFolder(out, { inputs, mark: 'manifest.json' }).fill(async (draft) => {
    const merged = await ResultsDirectory.begin(draft, manifest, { resume: false, home: out });
    for (const part of parts) {
      for (const id of await part.ids()) await merged.store(id, await part.filesOf(id));
      const timings = await readFile(join(part.path, 'timings.csv'), 'utf8').catch(() => '');
      await merged.addTimings(timings);
    }
    await rememberFolders(merged, BASE_FILE, await rememberedFolders(paths, BASE_FILE));
    const ungraded = (await Promise.all(parts.map(readUngraded))).flat();
    await writeUngraded(
      merged,
      ungraded.sort((one, other) => (one.id < other.id ? -1 : 1)),
    );
    await writeSummaries(merged, others);
    return (await merged.ids()).length;
  });
}

function checkShards(shards: readonly ResultsDirectory[]): void {
  const [first] = shards;
  if (first === undefined) return;
  const paths = new Map<number, string>();
  for (const { path, manifest } of shards) {
    const { shard } = manifest;
    if (shard === null) throw new ClassError(`${path} is not a shard; it has the whole class`);
    const changes = differences(withoutIndex(first.manifest), withoutIndex(manifest));
    if (changes.length > 0) {
      const what = `${first.path} and ${path} are not shards of the same grading`;
      const advice = changes.includes('salt')
        ? '. Give all shards the same --salt, or the same folder .raft-lab'
        : '';
      throw new ClassError(`${what}: ${changes.join('; ')}${advice}`);
    }
    const same = paths.get(shard.index);
    if (same !== undefined) {
      throw new ClassError(`${same} and ${path} are both shard ${shard.index}/${shard.of}`);
    }
    paths.set(shard.index, path);
  }
  const count = first.manifest.shard?.of ?? 0;
  const indexes = Array.from({ length: count }, (_, at) => at + 1);
  const missing = indexes.filter((index) => !paths.has(index)).map((index) => `${index}/${count}`);
  if (missing.length === 0) return;
  throw new ClassError(
    `no results for shard ${missing.join(', shard ')}; grade each shard with --shard, then name all ${count} results folders`,
  );
}

function withoutIndex(manifest: Manifest): Manifest {
  return { ...manifest, shard: manifest.shard && { ...manifest.shard, index: 0 } };
}
