import { pathToFileURL } from 'node:url';
import { it } from 'vitest';
import { LONG_MS, share } from '../../testing/exam.test-helper.ts';

it.each(share(['local', 'global'] as const))(
  'the package from a git URL, %s: grades as the clone does, and writes nothing into itself',
  async (place) => {
    // Loading it copies the kit, which an empty share does not need.
    const { expectToWork, repository } = await import('./package.test-helper.ts');
    await expectToWork(`git+${pathToFileURL(repository)}`, place);
  },
  LONG_MS,
);
