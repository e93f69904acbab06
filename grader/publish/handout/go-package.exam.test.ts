import { cpSync, existsSync, readFileSync } from 'node:fs';
import { join } from 'node:path';
import { expect, it } from 'vitest';
import { LONG_MS, shard } from '../../testing/exam.test-helper.ts';
import { GO_SOLUTION } from '../../testing/go.test-helper.ts';

it.each(shard(['go'], []))(
  'from the installed package, a solution in %s gets 500 points in its folder',
  async (language) => {
    // Loading the helper copies the kit, which an empty shard does not need.
    const { install, must, packed } = await import('./package.test-helper.ts');
    const { tarball } = await packed(`clone ${language}`);
    const { folder, bin } = await install(language, ['npm', 'install', tarball]);
    await must(folder, [bin, 'init', 'labs', '--language', language]);
    const labs = join(folder, 'labs');
    cpSync(GO_SOLUTION, join(labs, 'skeleton'), { recursive: true });
    await must(folder, [bin, 'init', 'labs', '--update']);
    expect(existsSync(join(labs, 'skeleton/raft.ts'))).toBe(false);
    await must(labs, [bin, 'grade', 'skeleton', '--json', 'grade.json']);
    const grade: unknown = JSON.parse(readFileSync(join(labs, 'grade.json'), 'utf8'));
    expect(grade).toMatchObject({ earned: 500, points: 500 });
  },
  LONG_MS,
);
