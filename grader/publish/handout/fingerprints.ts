/**
 * The fingerprints of the reference, and of the solution in Go. With them, `raft-lab class` finds submissions that copy
 * a solution. A fingerprint is a short hash of a piece of code, so the package can contain them and give no code away.
 */
import { hash } from 'node:crypto';
import { join } from 'node:path';
import { cachedJson } from '../../base/cached-json.ts';
import { fingerprintsOfKnown, skeletonRuns } from '../../class/similar/fingerprints.ts';
import { textsIn } from '../../class/similar/texts.ts';
import { ROOT } from '../../sandbox/root.ts';
import { IS_PACKAGE, readPrebuilt } from './prebuilt.ts';

export async function referenceFingerprints(): Promise<readonly string[]> {
  if (IS_PACKAGE) return JSON.parse((await readPrebuilt('fingerprints')).toString());
  const solutions = ['reference', 'labs/solutions/go'].map((folder) => join(ROOT, folder));
  return fingerprintsOfSolutions(solutions, join(ROOT, 'skeleton'), process.env['RAFT_LAB_BUILT']);
}

/** @param build - The folder of the kit's build. The fingerprints are cached there, because making them takes seconds. */
export async function fingerprintsOfSolutions(
  solutions: readonly string[],
  skeleton: string,
  build: string | undefined,
): Promise<readonly string[]> {
  const compute = async (): Promise<readonly string[]> => {
    const given = await skeletonRuns(skeleton);
    return (await Promise.all(solutions.map((one) => fingerprintsOfKnown(one, given)))).flat();
  };
  if (build === undefined) return compute();
  // An instructor can edit these folders, and that makes no new build.
  const texts = await Promise.all([skeleton, ...solutions].map(textsIn));
  const name = `fingerprints-${hash('sha256', JSON.stringify(texts))}.json`;
  return cachedJson(join(build, name), compute);
}
