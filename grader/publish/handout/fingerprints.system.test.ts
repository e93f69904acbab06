import { appendFileSync, cpSync, readdirSync, readFileSync } from 'node:fs';
import { join } from 'node:path';
import { expect, it } from 'vitest';
import { newFolder } from '../../class/samples.test-helper.ts';
import { fingerprintsOfSolutions } from './fingerprints.ts';

it('the cached fingerprints follow an edit of a solution or of the skeleton', async () => {
  const [solution, skeleton, build] = [newFolder(), newFolder(), newFolder()];
  const cached = () => fingerprintsOfSolutions([solution], skeleton, build);
  cpSync('reference/election.ts', join(solution, 'election.ts'));
  const first = await cached();
  expect(first).not.toEqual([]);
  expect(await cached()).toEqual(first);
  expect(readdirSync(build)).toHaveLength(1);

  appendFileSync(join(solution, 'more.ts'), readFileSync('grader/base/whole-file.ts'));
  expect((await cached()).length).toBeGreaterThan(first.length);

  cpSync(join(solution, 'more.ts'), join(skeleton, 'more.ts'));
  expect(await cached()).toEqual(first);
});
