/**
 * Makes a new results folder from stored ones. Merged shards are the same as if the whole class had been graded on one
 * machine.
 */

import { readdir, readFile, rename, rm } from 'node:fs/promises';
import { join } from 'node:path';
import { CLAIM } from '../base/folder-lock.ts';
import type { AppliedCourse } from '../grade/course/applied-course.ts';
import { isSystemFile } from '../sandbox/files/system-files.ts';
import { ClassError } from './class-error.ts';
import { namesIn, ResultsDirectory } from './directory.ts';
import { owning } from './folder-lock.ts';
import { differences, type Manifest } from './manifest.ts';
import { BASE_FILE, rememberedFolders, rememberFolders } from './remembered-folders.ts';
import { asScoredBy } from './rescored.ts';
import { type OtherGradings, writeSummaries } from './summaries.ts';
import { readUngraded, writeUngraded } from './ungraded.ts';

/**
 * Writes the results of all shards into the folder `out`. Returns the number of submissions.
 *
 * @throws ClassError if `paths` is not the complete set of shards of one grading, or if `out` is not empty.
 */
export async function merge(
  paths: readonly string[],
  out: string,
  { course = null, ...others }: OtherGradings & { readonly course?: AppliedCourse | null } = {},
): Promise<number> {
  const shards = await Promise.all(paths.map((path) => ResultsDirectory.open(path)));
  checkShards(shards);
  const scored = await Promise.all(shards.map((shard) => asScoredBy(course, shard)));
  return writeAll(scored, out, others);
}

/** Writes a copy of a results folder, as `asScoredBy` shows it. Returns the number of submissions. */
export async function rescore(
  from: ResultsDirectory,
  out: string,
  others: OtherGradings,
): Promise<number> {
  if (from.manifest.shard !== null) {
    throw new ClassError(`${from.path} is a shard; merge the shards first`);
  }
  return writeAll([from], out, others);
}

/** Writes the submissions of all parts into a new folder, which appears only when it is complete. */
async function writeAll(
  parts: readonly ResultsDirectory[],
  out: string,
  others: OtherGradings,
): Promise<number> {
  const [first] = parts;
  if (first === undefined) throw new ClassError('name the folders of all shards');
  for (const { path } of parts) {
    // A grading writes this file after its last submission.
    if ((await namesIn(path)).includes('grades.csv')) continue;
    throw new ClassError(`the grading in ${path} is not finished; continue it with --resume`);
  }
  if ((await namesIn(out)).length > 0) {
    throw new ClassError(`${out} is not empty; name another folder`);
  }
  // The draft lies beside `out`, even if that path ends with a slash.
  const unfinished = `${out.replace(/[\\/]+$/, '')}.unfinished`;
  const manifest = { ...first.manifest, shard: null };
  const count = await owning(unfinished, async (checkOwner) => {
    // Removes the files of an interrupted merge.
    const left = (await namesIn(unfinished)).filter((name) => !name.startsWith(CLAIM));
    for (const name of left) await rm(join(unfinished, name), { recursive: true });
    const merged = await ResultsDirectory.begin(unfinished, manifest, {
      resume: false,
      checkOwner,
    });
    try {
      for (const part of parts) {
        for (const id of await part.ids()) await merged.store(id, await part.filesOf(id));
        const timings = await readFile(join(part.path, 'timings.csv'), 'utf8').catch(() => '');
        await merged.addTimings(timings);
      }
      const paths = parts.map(({ path }) => path);
      await rememberFolders(merged, BASE_FILE, await rememberedFolders(paths, BASE_FILE));
      const ungraded = (await Promise.all(parts.map(readUngraded))).flat();
      await writeUngraded(
        merged,
        ungraded.sort((one, other) => (one.id < other.id ? -1 : 1)),
      );
      await writeSummaries(merged, others);
    } catch (error) {
      // This throws if another command has taken over the folder. Its files must not be removed then.
      checkOwner();
      await rm(unfinished, { recursive: true, force: true });
      throw error;
    }
    return (await merged.ids()).length;
  });
  // A folder can replace only one that is really empty.
  const leftovers = (await readdir(out).catch(() => [])).filter(isSystemFile);
  for (const name of leftovers) await rm(join(out, name), { recursive: true, force: true });
  await rename(unfinished, out);
  return count;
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
      throw new ClassError(`${what}: ${changes.join('; ')}`);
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
