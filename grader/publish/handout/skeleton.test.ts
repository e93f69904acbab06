import { expect, it } from 'vitest';
import { jsonText } from './files.ts';
import { skeletonChecksums } from './skeleton.ts';

it('the skeleton is the one that may be handed out', { tags: 'renew' }, async () => {
  await expect(jsonText(await skeletonChecksums())).toMatchFileSnapshot(
    './skeleton-checksums.json',
  );
});
