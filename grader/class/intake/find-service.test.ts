import { describe, expect, it } from 'vitest';
import { checksumOf } from '../../sandbox/files/contract.ts';
import { fileOf } from './exports.test-helper.ts';
import { UNTOUCHED } from './find-raft.ts';
import type { WantedWork } from './find-work.ts';
import { filesInFolder } from './handed-in.ts';
import { openFiles } from './open-files.ts';
import { type Files, onDisk, under, zip } from './shapes.test-helper.ts';

const MAIN = "export * from './service/server.ts';";
const [STUB, MINE, OLD] = ['export const a = 0;', 'export const a = 1;', 'export const a = 2;'];
const serviceWith = (server: string): Files => ({
  ...fileOf('kv.ts', MAIN),
  ...fileOf('service/server.ts', server),
});
const mine = serviceWith(MINE);
const STUB_RAFT = 'export const raft = 0;';
const raft = fileOf('raft.ts', 'export const raft = 1;');

const ALONE: WantedWork = { hasRaft: false, others: ['kv.ts'] };
const BOTH: WantedWork = { hasRaft: true, others: ['kv.ts'] };

function textsOf(files: Files): Record<string, string> {
  return Object.fromEntries(
    Object.entries(files).map(([name, bytes]) => [name, `${Buffer.from(bytes)}`]),
  );
}

async function opened(files: Files, wanted?: WantedWork) {
  const skeleton = new Set([MAIN, STUB, STUB_RAFT].map(checksumOf));
  const work = await openFiles(() => filesInFolder(onDisk(files)), skeleton, wanted);
  const code = textsOf(Object.fromEntries(work.code));
  return { ...work, code, problem: work.problem?.reason ?? null };
}

describe('the service is found', () => {
  it.each<[string, Files, string[]]>([
    ['alone', mine, []],
    ['in nested archives', { 'a.zip': zip({ 'b.zip': zip(under('skeleton', mine)) }) }, []],
    ['beside the stubs', { ...serviceWith(STUB), ...under('final', mine) }, []],
    ['beside a copy', { ...mine, 'raft.zip': zip(mine) }, []],
    [
      'after a download',
      { ...fileOf('KV (1).ts', MAIN), ...fileOf('service/server.ts', MINE) },
      ['KV (1).ts was graded as kv.ts.'],
    ],
    [
      'beside a backup',
      { ...mine, ...under('old', serviceWith(OLD)) },
      ['kv.ts was graded. Another version was ignored: old/kv.ts, old/service/server.ts.'],
    ],
  ])('%s', async (_, files, notes) => {
    expect(await opened(files, ALONE)).toMatchObject({ code: textsOf(mine), notes, problem: null });
  });

  it('beside a Raft that is missing, or still the skeleton', async () => {
    expect(await opened(mine, BOTH)).toMatchObject({ code: textsOf(mine), problem: 'no raft.ts' });
    expect((await opened({ ...mine, ...fileOf('raft.ts', STUB_RAFT) }, BOTH)).notes).toEqual([]);
    const stubs = { ...serviceWith(STUB), ...fileOf('raft.ts', STUB_RAFT) };
    expect((await opened(stubs, BOTH)).notes).toEqual([UNTOUCHED]);
  });

  it('in another folder than the Raft, with a different file of the same name', async () => {
    const helped = (name: string, help: string): Files => ({
      ...fileOf(`${name}.ts`, `export { ${name} } from './help.ts';`),
      ...fileOf('help.ts', help),
    });
    const files = { ...under('2', helped('raft', OLD)), ...under('3', helped('kv', MINE)) };
    expect((await opened(files, BOTH)).code).toMatchObject({
      'help.ts': OLD,
      'kv.ts': "export * from './lab-3/kv.ts';\n",
      'lab-3/help.ts': MINE,
    });
  });
});

it('a file of the Raft is no other version of a file of the service, nor the reverse', async () => {
  const files = {
    ...fileOf('raft.ts', "export { raft } from './server.ts';"),
    ...fileOf('server.ts', OLD),
    ...fileOf('kv.ts', `${MAIN} import './contract/raft.ts';`),
    ...fileOf('service/server.ts', MINE),
    ...fileOf('contract/raft.ts', STUB),
  };
  for (const wanted of [undefined, ALONE, BOTH]) {
    const { notes, hasUnusedFiles } = await opened(files, wanted);
    expect(notes.filter((note) => note.includes('version'))).toEqual([]);
    expect(hasUnusedFiles).toBe(false);
  }
});

it('a missing service costs the Raft nothing', async () => {
  expect(await opened(raft, BOTH)).toMatchObject({
    code: textsOf(raft),
    notes: ['kv.ts was not handed in.'],
    problem: null,
  });
  expect((await opened(raft, ALONE)).problem).toBe('no kv.ts');
});

it('the service counts for the hash and the notes only if a lab judges it', async () => {
  const [one, other] = [
    { ...raft, ...mine },
    { ...raft, ...serviceWith(OLD) },
  ];
  expect(await opened(one)).toEqual(await opened(raft));
  expect((await opened(one, BOTH)).hash).not.toBe((await opened(other, BOTH)).hash);
});

describe('a service in Go', () => {
  const KV = 'package main\nimport "raft/util"\n';
  const util = (value: number): Files => fileOf('util/util.go', `package util\nconst N = ${value}`);
  const inGo = { ...fileOf('kv/kv.go', KV), ...fileOf('kv/log.go', 'package main'), ...util(1) };
  const goRaft = {
    ...fileOf('raft.go', `${KV}func init() { contract.Serve(restart) }`),
    ...fileOf('log.go', 'package main\nvar log int'),
    ...util(1),
  };
  const ignored = ['kv.ts was graded. Another version was ignored: kv/kv.go.'];

  it.each<[string, Files, Files, string[]]>([
    ['counts beside a Raft in Go', { ...goRaft, ...inGo }, { ...goRaft, ...inGo }, []],
    ['counts beside stubs', { ...raft, ...serviceWith(STUB), ...inGo }, { ...raft, ...inGo }, []],
    ['loses to TypeScript', { ...goRaft, ...mine, ...inGo }, { ...goRaft, ...mine }, ignored],
    ['is named if it is missing', goRaft, goRaft, ['kv/kv.go was not handed in.']],
  ])('%s', async (_, files, code, notes) => {
    const work = await opened(under('skeleton', files), BOTH);
    expect(work.code).toEqual(textsOf(code));
    expect(work.notes.map((note) => note.replaceAll('skeleton/', ''))).toEqual(notes);
  });

  it('is found without its folder, but not among the files of a Raft', async () => {
    const loose = fileOf('kv.go', 'package main');
    expect((await opened(loose, ALONE)).code).toEqual({ 'kv/kv.go': 'package main' });
    expect((await opened({ ...goRaft, ...loose }, BOTH)).code).not.toHaveProperty(['kv/kv.go']);
  });

  it("keeps its own version of a package, and the Raft's", async () => {
    const files = { ...under('a', goRaft), ...under('b', { ...inGo, ...util(2) }) };
    expect((await opened(files, BOTH)).code).toMatchObject({
      ...textsOf({ ...goRaft, ...under('lab-3', util(2)) }),
      'kv/kv.go': expect.stringContaining('"raft/lab-3/util"'),
    });
  });
});
