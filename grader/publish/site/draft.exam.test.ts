import { readFileSync } from 'node:fs';
import { join } from 'node:path';
import { expect, it } from 'vitest';
import { describeSlow, LONG_MS } from '../../testing/exam.test-helper.ts';
import { filesOf } from '../handout/files.ts';
import { draft, folder, maker, SOME, serveDraft } from './draft.test-helper.ts';
import { makeSite } from './make.ts';

describeSlow('a served draft of the site', () => {
  serveDraft();

  it(
    'is finished with a count, and then has the bytes of a build on more threads',
    async () => {
      const counts: string[] = [];
      await maker.finish((done, all) => counts.push(`${done} of ${all}`));
      expect(counts).toEqual(counts.map((_, at) => `${at + 1} of ${counts.length}`));
      expect(counts.length).toBeGreaterThan(SOME.mutants);
      const built = join(folder, 'built');
      await makeSite(built, 'everybody', { ...SOME, jobs: 3 });
      const files = await filesOf(built);
      expect(await filesOf(draft)).toEqual(files);
      const differs = (path: string): boolean =>
        !readFileSync(join(draft, path)).equals(readFileSync(join(built, path)));
      expect(files.filter(differs)).toEqual([]);
    },
    LONG_MS,
  );
});
