/** The fingerprints of the reference. They are a sample of short hashes, so they find copies and give no code away. */
import { join } from 'node:path';
import { fingerprintsOfKnown, skeletonRuns } from '../class/similar/fingerprints.ts';
import { KIT } from './kit-files.ts';
import { IS_PACKAGE, readPrebuilt } from './prebuilt.ts';

export async function referenceFingerprints(): Promise<readonly string[]> {
  if (IS_PACKAGE) return JSON.parse((await readPrebuilt('fingerprints')).toString());
  return fingerprintsOfKnown(join(KIT, 'reference'), await skeletonRuns(join(KIT, 'skeleton')));
}
