import { describe, expect, it } from 'vitest';
import { checksumOf } from '../../sandbox/files/contract.ts';
import { findCohort } from './cohort.ts';
import { fileOf, zipped } from './exports.test-helper.ts';
import { UNTOUCHED, usualRaft } from './find-raft.ts';
import type { WantedWork } from './find-work.ts';
import { filesInFolder, type HandedInFile } from './handed-in.ts';
import { openFiles } from './open-files.ts';
import { type Files, onDisk, raft, tar, under, zip } from './shapes.test-helper.ts';

const MAIN = 'package main\n\nfunc init() { contract.Serve(restart) }\n';
const logOf = (body: string): string => `package main\n\nfunc (s *Server) last() int { ${body} }\n`;
const [STUB, MINE, OLD] = [logOf('panic(0)'), logOf('return 1'), logOf('return 2')];
const goRaft = (log: string): Files => ({ ...fileOf('raft.go', MAIN), ...fileOf('log.go', log) });
const mine = goRaft(MINE);
const CODE = { 'raft.go': MAIN, 'log.go': MINE };

const typeScriptStub = raft('stub');
const SKELETON = new Set([MAIN, STUB, "export const raft = 'stub';"].map(checksumOf));

async function openedFrom(files: () => Promise<readonly HandedInFile[]>, wanted?: WantedWork) {
  const work = await openFiles(files, SKELETON, wanted);
  const code = Object.fromEntries([...work.code].map(([name, content]) => [name, `${content}`]));
  return { ...work, code, problem: work.problem?.message };
}

const opened = (files: Files, wanted?: WantedWork) =>
  openedFrom(() => filesInFolder(onDisk(files)), wanted);

const renamed = (files: Files, ending: string): Files =>
  Object.fromEntries(
    Object.entries(files).map(([name, one]) => [name.replace('.go', ending), one]),
  );

describe('a Raft in Go is found', () => {
  const others = {
    ...fileOf('go.mod', 'module raft'),
    ...fileOf('log_test.go', 'package main'),
    ...fileOf('_draft.go', 'package main'),
    ...fileOf('fast.s', ''),
    ...fileOf('kv.ts', ''),
    ...fileOf('contract/raft.go', 'package contract'),
    ...fileOf('contract/raft.ts', 'export {};'),
  };
  const traces = Object.fromEntries(
    Array.from({ length: 30 }, (_, at) => [`out/${at}.zip`, zip({})]),
  );

  it.each<[string, Files, string[]?]>([
    ['alone', mine],
    ["in a students' folder", under('skeleton', { ...mine, ...others })],
    ['in nested archives', { 'a.zip': zip({ 'b/c.zip': zip(under('skeleton', mine)) }) }],
    ['beside many archives', { ...mine, ...traces }],
    ['in UTF-16', { ...mine, 'log.go': Buffer.from(`\uFEFF${MINE}`, 'utf16le') }],
    [
      'in the skeleton of TypeScript',
      under('skeleton', { ...typeScriptStub, ...under('go', mine) }),
    ],
    [
      'beside both skeletons',
      { ...under('mine', mine), ...typeScriptStub, ...under('go', goRaft(STUB)) },
    ],
    ['beside an empty raft.ts', { ...mine, ...fileOf('raft.ts', '') }],
    ['beside a parked file', { ...mine, ...fileOf('a.go.txt', OLD) }],
    ['beside its module', { ...mine, ...fileOf('raft.wasm', '') }],
    ['beside a file of the contract', { ...mine, ...fileOf('data.go', 'package contract\n') }],
    [
      'beside a library',
      { ...under('a', mine), ...fileOf('b/raft.go', 'package raft') },
      ['Another version of a graded file was ignored: b/raft.go.'],
    ],
    ['after two downloads', renamed(mine, ' (1).go'), ['raft (1).go was graded as raft.go.']],
    ['as .go.txt', renamed(mine, '.go.txt'), ['raft.go.txt was graded as raft.go.']],
    [
      'as .txt',
      { ...renamed(mine, '.txt'), ...fileOf('notes.txt', 'Hi') },
      ['raft.txt was graded as raft.go.'],
    ],
    ...['log (1).go', 'log-1.go', 'old/log.go'].map((name): [string, Files, string[]] => [
      `beside ${name}`,
      { ...mine, ...fileOf(name, OLD) },
      [`Another version of a graded file was ignored: ${name}.`],
    ]),
  ])('%s', async (_, files, notes = []) => {
    const found = await opened(files);
    expect([found.problem, found.code, found.notes]).toEqual([undefined, CODE, notes]);
  });

  it('in a tar', async () => {
    expect((await opened({ 'a.tar': await tar(mine) })).code).toEqual(CODE);
  });

  it('with the folders that it imports', async () => {
    const more = {
      'use.go': 'package main\nimport "raft/util"\nimport "raft/contract"',
      'util/raft.go': 'package util\nimport "raft/util/ring"',
      'util/ring/log.go': 'package ring',
    };
    const files = Object.entries({ ...more, 'tools/plot.go': '', 'contract/more.go': '' }).map(
      ([path, text]) => [path, Buffer.from(text)] as const,
    );
    const { code } = await opened(under('a', { ...mine, ...Object.fromEntries(files) }));
    expect(code).toEqual({ ...CODE, ...more });
  });

  it('with files that the student has numbered', async () => {
    const more = 'package main\n\nfunc (t Timer) last() {}\nfunc init() {}\n';
    const { code } = await opened({ ...mine, ...fileOf('log-2.go', more) });
    expect(code).toEqual({ ...CODE, 'log-2.go': more });
  });

  it('and stays the Raft if the service imports a raft.ts', async () => {
    const files = { ...mine, ...typeScriptStub, ...fileOf('kv.ts', "import './raft.ts';") };
    const { code } = await opened(files, { hasRaft: true, others: ['kv.ts'] });
    expect(Object.keys(code).filter((name) => name.startsWith('raft.'))).toEqual(['raft.go']);
  });
});

describe('a Raft in TypeScript keeps its code and its hash', () => {
  it.each<[string, Files, string[]]>([
    ['the skeleton of Go', under('go', goRaft(STUB)), []],
    ['a file that is not text', { 'raft.go': Buffer.of(0xff, 0) }, []],
    ['a module', fileOf('raft.wasm', ''), []],
    ['a Raft in Go', mine, ['A Raft in another language was ignored: raft.go.']],
  ])('beside %s', async (_, stray, notes) => {
    for (const own of [raft('ada'), { 'a/b.zip': zip(raft('ada')) }]) {
      const { code, hash } = await opened(own);
      expect(await opened({ ...own, ...stray })).toMatchObject({ code, hash, notes });
    }
  });
});

it.each<[Files, RegExp]>([
  [fileOf('raft.wasm', ''), /^raft\.wasm is a ready module, which gets no grade in a class\./],
  [{ ...goRaft(STUB), 'a.zip': zip(fileOf('raft.wasm', '')) }, /^a\.zip\/raft\.wasm is a ready/],
  [fileOf('log.go', MINE), /^no raft\.go found\. Found instead: log\.go\.$/],
  [{ ...mine, ...fileOf('raft.go', '') }, /^raft\.go is empty\./],
  [{ ...mine, ...fileOf('big.go', ' '.repeat(4_000_000)) }, /more than 4 MB of code/],
  [
    { ...under('a', mine), ...under('b', goRaft(OLD)) },
    /^found 2 Rafts: a\/raft\.go and b\/raft\.go\./,
  ],
])('a submission without a Raft to grade has a reason: %#', async (files, reason) => {
  expect((await opened(files)).problem).toMatch(reason);
});

it('the untouched skeleton is marked', async () => {
  expect((await opened(goRaft(STUB))).notes).toEqual([UNTOUCHED]);
});

it('the hash covers each file of the Raft, and no test', async () => {
  const { hash } = await opened(mine);
  expect((await opened(goRaft(OLD))).hash).not.toBe(hash);
  expect((await opened({ ...mine, ...fileOf('log_test.go', 'package main') })).hash).toBe(hash);
});

it('the usual place of a Raft depends on its language', async () => {
  const usual = async (all: Files): Promise<string | null> => {
    const files = () => filesInFolder(onDisk(all));
    return usualRaft(files, (await openFiles(files, SKELETON)).problem);
  };
  const inGo = { ...under('skeleton', mine), ...under('backup', goRaft(OLD)) };
  expect(await usual(inGo)).toBe('skeleton/raft.go');
  expect(await usual({ ...inGo, ...under('a', raft('a')), ...under('b', raft('b')) })).toBeNull();
});

it('the chosen one of several Rafts has the same code as without its backups', async () => {
  const alone = under('skeleton', {
    ...fileOf('raft.ts', "export { raft } from './parts/raft.ts'; import './log.ts';"),
    ...fileOf('Log.ts', 'export {};'),
    ...under('parts', raft('new')),
  });
  const all = { ...alone, ...under('skeleton copy', raft('old')) };
  expect((await opened(all)).problem).toContain('found 2 Rafts');
  const { code } = await opened(all, { hasRaft: true, chosen: 'skeleton/raft.ts', others: [] });
  expect(Object.keys(code).sort()).toEqual(['log.ts', 'parts/raft.ts', 'raft.ts']);
  expect(code).toEqual((await opened(alone)).code);
});

describe('a class', () => {
  async function classIn(folder: string) {
    const { submissions, close } = await findCohort({ folder, list: null, attempt: 'last' });
    const all: object[] = [];
    for (const { id, attempts } of submissions) {
      for (const { files, isLate } of attempts) {
        all.push({ id, isLate, code: (await openedFrom(files)).code });
      }
    }
    close();
    return all;
  }

  it('from Canvas, with renamed files and a second attempt', async () => {
    const files = {
      ...fileOf('ada_1_10_raft-1.go', MAIN),
      ...fileOf('ada_late_1_11_log-1.go', MINE),
      ...fileOf('ada_1_12_log_test-1.go', 'package main'),
      ...fileOf('bo_2_20_raft.go', MAIN),
      ...fileOf('bo_2_21_log.go', OLD),
      ...fileOf('bo_2_22_raft-1.go', MAIN),
      ...fileOf('bo_2_23_log-1.go', MINE),
      ...fileOf('cy_3_30_raft.ts', 'export {};'),
      ...fileOf('cy_late_3_31_plot.go', 'package main'),
    };
    expect(await classIn(zipped('class.zip', files))).toEqual([
      { id: 'ada_1', isLate: true, code: CODE },
      { id: 'bo_2', isLate: false, code: CODE },
      { id: 'cy_3', isLate: false, code: { 'raft.ts': 'export {};' } },
    ]);
  });

  it('in nested folders', async () => {
    const files = under('export/lab', { ...under('ada', mine), ...under('bo', raft('bo')) });
    expect(await classIn(zipped('class.zip', files))).toMatchObject([
      { id: 'ada', code: CODE },
      { id: 'bo' },
    ]);
  });

  it('of single files', async () => {
    const folder = onDisk({ ...fileOf('ada.go', MAIN), ...fileOf('bo.wasm', '') });
    expect(await classIn(folder)).toMatchObject([
      { id: 'ada', code: { 'raft.go': MAIN } },
      { id: 'bo' },
    ]);
  });
});
