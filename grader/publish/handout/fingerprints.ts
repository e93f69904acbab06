/**
 * The fingerprints of the reference, and of the solution in Go. With them, `raft-lab class` finds submissions that copy
 * a solution. A fingerprint is a short hash of a piece of code, so the package can contain them and give no code away.
 */
import { join } from 'node:path';
import { fingerprintsOfKnown, skeletonRuns } from '../../class/similar/fingerprints.ts';
import { ROOT } from '../../sandbox/root.ts';
import { IS_PACKAGE, readPrebuilt } from './prebuilt.ts';

export async function referenceFingerprints(): Promise<readonly string[]> {
  if (IS_PACKAGE) return JSON.parse((await readPrebuilt('fingerprints')).toString());
  const skeleton = await skeletonRuns(join(ROOT, 'skeleton'));
  const known = ['reference', 'labs/solutions/go'].map((folder) =>
    fingerprintsOfKnown(join(ROOT, folder), skeleton),
  );
  return (await Promise.all(known)).flat();
}
