import { describe, expect, it } from 'vitest';
import { allLabs } from '../../../labs/optional.ts';
import { fileOf as labFile } from '../../run/lab.ts';
import { checksumOf } from '../../sandbox/files/contract.ts';
import { MAIN_FILES } from './code-files.ts';
import { fileOf, zipped } from './exports.test-helper.ts';
import { UNTOUCHED } from './find-raft.ts';
import type { WantedWork } from './find-work.ts';
import { filesInFolder } from './handed-in.ts';
import { openFiles } from './open-files.ts';
import { type Files, onDisk, raft, under, zip } from './shapes.test-helper.ts';
import { findSubmissions } from './submissions.ts';

const NAME = 'Specify.tla';
const moduleWith = (answer: string): string =>
  `---- MODULE Specify ----\nIsQuorum == ${answer}\n====`;
const [STUB, MINE, OLD] = [moduleWith('NotWrittenYet'), moduleWith('TRUE'), moduleWith('FALSE')];
const mine = fileOf(NAME, MINE);

const ONLY_MODULE: WantedWork = { hasRaft: false, others: [NAME] };
const BOTH: WantedWork = { hasRaft: true, others: [NAME] };

async function opened(files: Files, wanted?: WantedWork) {
  const skeleton = new Set([checksumOf(STUB)]);
  const work = await openFiles(() => filesInFolder(onDisk(files)), skeleton, wanted);
  return { ...work, module: work.code.get(NAME)?.toString(), problem: work.problem?.message };
}

describe('the module is found', () => {
  it.each<[string, Files, string[]]>([
    ['alone', mine, []],
    ['in nested archives', { 'a.zip': zip({ 'b.zip': zip(under('skeleton', mine)) }) }, []],
    ['in UTF-16', { [NAME]: Buffer.from(`\uFEFF${MINE}`, 'utf16le') }, []],
    ['beside the stub', { ...fileOf(NAME, STUB), ...under('final', mine) }, []],
    ['beside a copy', { ...mine, 'raft.zip': zip(mine) }, []],
    ['beside a toy', { ...mine, ...fileOf('Toy.tla', '---- MODULE Toy ----') }, []],
    [
      'in the last version',
      { ...fileOf(`Version 1/${NAME}`, OLD), ...under('Version 2', mine) },
      [],
    ],
    ...['specify (1).TLA', 'Specify.tla.txt', 'ada.tla'].map((name): [string, Files, string[]] => [
      `as ${name}`,
      fileOf(name, MINE),
      [`${name} was graded as ${NAME}.`],
    ]),
    [
      'beside a backup',
      { ...mine, ...fileOf(`old/${NAME}`, OLD) },
      [`${NAME} was graded. Another version was ignored: old/${NAME}.`],
    ],
  ])('%s', async (_, files, notes) => {
    expect(await opened(files, ONLY_MODULE)).toMatchObject({
      module: MINE,
      notes,
      problem: undefined,
    });
  });

  it('beside the Raft first', async () => {
    const files = { ...fileOf(NAME, OLD), ...under('src', { ...raft('ada'), ...mine }) };
    expect(await opened(files, BOTH)).toMatchObject({ module: MINE, hasUnusedFiles: true });
  });
});

it.each<[Files, string]>([
  [raft('ada'), `no ${NAME} found. Found instead: raft.ts.`],
  [fileOf(NAME, ' '.repeat(200_000)), `${NAME}: the file has 196 KB, but only 128 KB are allowed.`],
])('a submission without a usable module has a reason: %#', async (files, reason) => {
  expect((await opened(files, ONLY_MODULE)).problem).toContain(reason);
});

it('the stub is marked as unchanged', async () => {
  expect((await opened(fileOf(NAME, STUB), ONLY_MODULE)).notes).toEqual([UNTOUCHED]);
});

it('one part is kept without the other', async () => {
  const [withoutRaft, withoutModule] = [await opened(mine, BOTH), await opened(raft('ada'), BOTH)];
  expect(withoutRaft.module).toBe(MINE);
  expect(withoutRaft.problem).toBe(`no raft.ts found. Found instead: ${NAME}.`);
  expect([...withoutModule.code.keys()]).toEqual(['raft.ts']);
  expect(withoutModule.notes).toEqual([`${NAME} was not handed in.`]);
});

it('the hash covers the module only if it is graded', async () => {
  const differs = async (others: Files, wanted?: WantedWork): Promise<boolean> => {
    const one = await opened({ ...others, ...mine }, wanted);
    return one.hash !== (await opened({ ...others, ...fileOf(NAME, OLD) }, wanted)).hash;
  };
  expect(await differs(raft('ada'))).toBe(false);
  expect(await differs(raft('ada'), BOTH)).toBe(true);
  expect(await differs({}, BOTH)).toBe(true);
  expect(await differs({}, ONLY_MODULE)).toBe(true);
});

it.each<[string, Files]>([
  ['folders', under('export', { ...under('ada', mine), ...under('bob', mine) })],
  ['files', { ...fileOf('ada.tla', MINE), ...fileOf('bob.tla', MINE) }],
])('a class of only modules is found: %s', async (kind, files) => {
  const path = kind === 'files' ? onDisk(files) : zipped('class.zip', files);
  const { submissions, close } = await findSubmissions(path);
  close();
  expect(submissions.map(({ id }) => id)).toEqual(['ada', 'bob']);
});

it('the file of each lab marks a folder as a submission', () => {
  expect(MAIN_FILES).toEqual(expect.arrayContaining(allLabs.map(labFile)));
});
