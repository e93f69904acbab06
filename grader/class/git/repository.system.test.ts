/** Compares the kit's reading of repositories with Git's own. */
import {
  chmodSync,
  readdirSync,
  readFileSync,
  renameSync,
  symlinkSync,
  writeFileSync,
} from 'node:fs';
import { join } from 'node:path';
import * as fc from 'fast-check';
import { describe, expect, it } from 'vitest';
import { git, type MadeUpCommit, writeRepository } from '../commits/repository.test-helper.ts';
import { nth } from '../commits/results.test-helper.ts';
import { filesInFolder, type HandedInFile } from '../intake/handed-in.ts';
import { UnreadableError } from '../intake/unreadable.ts';
import { newFolder } from '../samples.test-helper.ts';
import { DamagedRepository } from './git-folder.ts';
import { Repository } from './repository.ts';

const day = (number: number): string => `2026-11-${`${number}`.padStart(2, '0')}T12:00:00Z`;

/** Long files that change a little, so that Git stores deltas. One is above the 64 KB that an instruction can copy. */
const COMMITS: readonly MadeUpCommit[] = Array.from({ length: 12 }, (_, at) => {
  const lines = (count: number) =>
    Array.from({ length: count }, (__, line) => `line ${line * line}\n`);
  const files = {
    'raft.ts': lines(300)
      .with(at * 20, 'changed\n')
      .join(''),
    'a.ts': '',
    'a/größe.ts': lines(12_000)
      .with(11_000 + at, 'changed\n')
      .join(''),
    '.hidden/raft.ts': 'ignored',
  };
  return { time: day(at + 1), files, ...(at === 8 && { parents: [5, 7] }) };
});

const open = (folder: string) => new Repository(join(folder, '.git'));
const logOf = (folder: string, tags: string[] = []) => open(folder).log({ start: 'branch', tags });
const idsIn = (folder: string) => logOf(folder).branch.map(({ id }) => id);

async function contents(files: readonly HandedInFile[]) {
  const read = ({ read: content }: HandedInFile) =>
    content().then(String, ({ message }) => message);
  return Promise.all(files.map(async (file) => [file.path, file.size, await read(file)]));
}

function cloneOf(origin: string, ...options: string[]): string {
  const folder = join(newFolder(), 'clone');
  git(origin, ['clone', '--quiet', ...options, `file://${origin}`, folder]);
  return folder;
}

it.each([
  ['loose objects', [], ''],
  ['deltas by offset', [], 'repack -adf'],
  ['deltas by id', [], '-c repack.useDeltaBaseOffset=false repack -adf'],
  ['SHA-256', ['--object-format=sha256'], 'gc'],
])('reads the commits and the files of %s', async (_, options, command) => {
  const folder = newFolder();
  const ids = writeRepository(folder, COMMITS, ...options);
  if (command !== '') git(folder, command);
  const expected = git(folder, 'rev-list --first-parent HEAD').split('\n');
  expect(logOf(folder)).toMatchObject({
    branch: expected.map((id) => ({ id, time: day(ids.indexOf(id) + 1) })),
    gap: null,
  });
  const repository = open(folder);
  for (const id of [11, 0, 6].map((at) => nth(ids, at))) {
    git(folder, `checkout --quiet ${id}`);
    expect(await contents(repository.filesOf(id))).toEqual(
      await contents(await filesInFolder(folder)),
    );
  }
});

it('follows the links of a commit as those of a folder', async () => {
  const links = {
    'file.ts': 'src/raft.ts',
    folder: 'src/',
    'src/up': '..',
    out: '../..',
    none: 'x',
  };
  const files = Object.entries(links).map(([path, linkTo]) => [path, { linkTo }]);
  const folder = newFolder();
  const [id = ''] = writeRepository(folder, [
    { time: day(1), files: { 'src/raft.ts': 'code', ...Object.fromEntries(files) } },
  ]);
  expect(await contents(open(folder).filesOf(id))).toEqual(
    await contents(await filesInFolder(folder)),
  );
});

describe('the default branch', () => {
  it('counts, whatever is checked out', () => {
    const origin = newFolder();
    const ids = writeRepository(origin, COMMITS.slice(0, 3));
    git(origin, 'branch --move trunk');
    const folder = cloneOf(origin);
    git(folder, `checkout --quiet -b other ${ids[0]}`);
    expect(logOf(folder)).toMatchObject({ branch: { length: 3 }, checkedOut: { id: ids[0] } });
    expect(open(folder).log({ start: 'checkout', tags: [] }).branch).toHaveLength(1);
  });

  it('is the fetched one after a forced push, and has its tags', () => {
    const origin = newFolder();
    const ids = writeRepository(origin, COMMITS.slice(0, 3));
    git(origin, 'tag --annotate --message=Done submit/1');
    const folder = cloneOf(origin);
    git(origin, 'commit --quiet --amend --message=Again');
    git(folder, 'fetch --quiet');
    expect(idsIn(folder)).toEqual([git(origin, 'rev-parse HEAD'), ids[1], ids[0]]);
    expect(logOf(folder, ['submit/1', 'submit/2']).tagged).toEqual([{ id: ids[2], time: day(3) }]);
  });

  it('ends early in a shallow clone, and is empty without commits', () => {
    const [origin, empty] = [newFolder(), newFolder()];
    writeRepository(origin, COMMITS.slice(0, 3));
    expect(logOf(cloneOf(origin, '--depth=2'))).toMatchObject({
      branch: { length: 2 },
      gap: 'shallow',
    });
    expect(logOf(cloneOf(origin, '--depth=3')).gap).toBeNull();
    git(empty, 'init --quiet');
    expect(logOf(empty)).toEqual({ branch: [], gap: null, checkedOut: null, tagged: [] });
  });
});

describe('an untrusted repository', () => {
  it('cannot take its objects from another one', () => {
    const [other, folder] = [newFolder(), newFolder()];
    writeRepository(other, COMMITS.slice(0, 1));
    expect(() => logOf(cloneOf(other, `--reference=${other}`))).toThrow(DamagedRepository);
    writeRepository(folder, COMMITS.slice(0, 1));
    renameSync(join(folder, '.git/objects'), join(folder, 'objects'));
    symlinkSync(join(other, '.git/objects'), join(folder, '.git/objects'));
    expect(() => logOf(folder)).toThrow(DamagedRepository);
  });

  it('cannot describe billions of files', () => {
    const folder = newFolder();
    writeRepository(folder, COMMITS.slice(0, 1));
    let tree = git(folder, 'rev-parse HEAD^{tree}');
    for (let depth = 0; depth < 10; depth += 1) {
      const entries = [...'0123456789'].map((name) => `040000 tree ${tree}\t${name}\n`);
      tree = git(folder, 'mktree', Buffer.from(entries.join('')));
    }
    const id = git(folder, `commit-tree -m Many ${tree}`);
    expect(() => open(folder).filesOf(id)).toThrow('more than 20000 files');
  });

  it('gives only errors of its own, whichever byte of a pack is wrong', async () => {
    const folder = newFolder();
    const ids = writeRepository(
      folder,
      COMMITS.slice(0, 4).map(({ time, files }) => ({
        time,
        files: { 'a/raft.ts': files['raft.ts'] ?? '' },
      })),
    );
    git(folder, 'repack -adf');
    const pack = join(folder, '.git/objects/pack');
    const paths = readdirSync(pack)
      .filter((name) => /(idx|pack)$/.test(name))
      .map((name) => join(pack, name));
    for (const path of paths) chmodSync(path, 0o644);
    const change = [fc.constantFrom(...paths), fc.nat(), fc.nat(255)] as const;
    const property = fc.asyncProperty(...change, async (path, at, byte) => {
      const intact = readFileSync(path);
      writeFileSync(path, intact.with(at % intact.length, byte));
      try {
        const repository = open(folder);
        repository.log({ start: 'branch', tags: [] });
        for (const file of ids.flatMap((id) => repository.filesOf(id))) await file.read();
      } catch (error) {
        expect([DamagedRepository, UnreadableError]).toContain(Object(error).constructor);
      } finally {
        writeFileSync(path, intact);
      }
    });
    await fc.assert(property, { numRuns: 500 });
  });
});
