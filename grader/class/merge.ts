/** Merges the shards of a class. The result is the same as if the whole class had been graded on one machine. */
import { readFile, rename, rm } from 'node:fs/promises';
import { join } from 'node:path';
import { ClassError } from './class-error.ts';
import { namesIn, ResultsDirectory } from './directory.ts';
import { differences, type Manifest } from './manifest.ts';
import { type OtherGradings, writeSummaries } from './summaries.ts';

/**
 * Writes the results of all shards into the folder `out`. Returns the number of submissions.
 *
 * @throws ClassError if `paths` is not the complete set of shards of one grading, or if `out` is not empty.
 */
export async function merge(
  paths: readonly string[],
  out: string,
  others: OtherGradings = {},
): Promise<number> {
  const shards = await Promise.all(paths.map((path) => ResultsDirectory.open(path)));
  const manifest = mergedManifest(shards);
  for (const path of paths) {
    // A grading writes this file after its last submission.
    if ((await namesIn(path)).includes('grades.csv')) continue;
    throw new ClassError(`the grading in ${path} is not finished; continue it with --resume`);
  }
  if ((await namesIn(out)).length > 0) {
    throw new ClassError(`${out} is not empty; name another folder`);
  }
  const unfinished = `${out.replace(/[\\/]+$/, '')}.unfinished`;
  await rm(unfinished, { recursive: true, force: true });
  const merged = await ResultsDirectory.begin(unfinished, manifest, { resume: false });
  for (const shard of shards) {
    for (const id of await shard.ids()) await merged.store(id, await shard.filesOf(id));
    const timings = await readFile(join(shard.path, 'timings.csv'), 'utf8').catch(() => '');
    await merged.addTimings(timings);
  }
  await writeSummaries(merged, others);
  const { length } = await merged.ids();
  await rename(unfinished, out);
  return length;
}

function mergedManifest(shards: readonly ResultsDirectory[]): Manifest {
  const [first] = shards;
  if (first === undefined) throw new ClassError('name the folders of all shards');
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
  const of = first.manifest.shard?.of ?? 0;
  const missing = Array.from({ length: of }, (_, at) => at + 1).filter((at) => !paths.has(at));
  if (missing.length === 0) return { ...first.manifest, shard: null };
  throw new ClassError(
    `no results for shard ${missing.map((at) => `${at}/${of}`).join(', shard ')}; grade each shard with --shard, then name all ${of} results folders`,
  );
}

function withoutIndex(manifest: Manifest): Manifest {
  return { ...manifest, shard: manifest.shard && { ...manifest.shard, index: 0 } };
}
