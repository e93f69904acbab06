/** The fingerprints of the reference. They are a sample of short hashes, so they find copies and give no code away. */
import { join } from 'node:path';
import { fingerprintsOfKnown, skeletonRuns } from '../../class/similar/fingerprints.ts';
import { ROOT } from '../../grade/root.ts';
import { IS_PACKAGE, readPrebuilt } from './prebuilt.ts';

export async function referenceFingerprints(): Promise<readonly string[]> {
  if (IS_PACKAGE) return JSON.parse((await readPrebuilt('fingerprints')).toString());
  return fingerprintsOfKnown(join(ROOT, 'reference'), await skeletonRuns(join(ROOT, 'skeleton')));
}
