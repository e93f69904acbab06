import { rmSync, writeFileSync } from 'node:fs';
import { basename, join, resolve } from 'node:path';
import { expect, it } from 'vitest';
import { ResultsDirectory } from './directory.ts';
import { openEarlierClasses, rememberEarlierClasses } from './earlier-classes.ts';
import { manifestOf } from './manifest.ts';
import { BASE_FILE, rememberedBase, rememberFolders } from './remembered-folders.ts';
import { newFolder } from './samples.test-helper.ts';

const manifest = manifestOf({
  kit: { version: '1', hash: 'k', node: 'v1' },
  seedChoice: { firstSeed: 1 },
  labs: [],
  sandbox: 'none',
  shard: null,
  regrade: null,
});

it('results remember the earlier classes, unless a command names others', async () => {
  const folder = newFolder();
  const begin = (name: string) =>
    ResultsDirectory.begin(join(folder, name), manifest, { resume: false });
  const [results, old, older] = [await begin('now'), await begin('2025'), await begin('2024')];
  await rememberEarlierClasses(results, [old]);
  const opened = async (named?: readonly string[]): Promise<readonly string[]> => {
    const all = await openEarlierClasses(named, [results.path, join(folder, 'not-there-yet')]);
    return all.map(({ path }) => basename(path));
  };
  expect(await opened()).toEqual(['2025']);
  expect(await opened([older.path])).toEqual(['2024']);
  rmSync(old.path, { recursive: true });
  await expect(opened()).rejects.toThrow(/the earlier class .*2025, which cannot be read now/);
});

it('results remember the released solutions, and name one that is gone', async () => {
  const results = await ResultsDirectory.begin(join(newFolder(), 'r'), manifest, { resume: false });
  const solution = newFolder();
  await rememberFolders(results, BASE_FILE, [solution]);
  await expect(rememberedBase([results.path])).rejects.toThrow('Name its new folder with --base');
  writeFileSync(join(solution, 'raft.ts'), '');
  expect((await rememberedBase([results.path])).map((path) => resolve(path))).toEqual([solution]);
});
