/** On a machine that lacks something, a correct Raft gets all points or exit code 2, and `doctor` says which. */
import { writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { beforeAll, expect, it } from 'vitest';
import { temporaryFolder } from '../../sandbox/process/cleanup.ts';
import { ROOT } from '../../sandbox/root.ts';
import { shard } from '../../testing/exam.test-helper.ts';
import { GO_SOLUTION } from '../../testing/go.test-helper.ts';
import { codeIn } from '../code.ts';
import {
  addressSpace,
  copyOfGoCache,
  fileSize,
  ONE_RUN,
  openFiles,
  processes,
  raftLabOn,
  temporarySpace,
} from './machines.test-helper.ts';

const MACHINES = [
  ...[2, 4, 16].map((size) => [`${size} GB of address space`, addressSpace(size)] as const),
  ...[32, 256].map((count) => [`${count} open files`, openFiles(count)] as const),
  ...[24, 256].map((count) => [`${count} processes`, processes(count)] as const),
  ...[0, 1_000].map((size) => [`files of ${size} KB`, fileSize(size)] as const),
  ...[4, 2_000].map((size) => [`${size} KB of temporary space`, temporarySpace(size)] as const),
];

const [REFERENCE, MODULE] = [join(ROOT, 'reference'), join(temporaryFolder(), 'raft.wasm')];
let cache: string;

beforeAll(async () => {
  if (shard(MACHINES, []).length === 0) return;
  writeFileSync(MODULE, (await codeIn(GO_SOLUTION).module())?.wasm ?? '', 'base64');
  ({ cache } = await copyOfGoCache());
  // The first command builds the kit.
  expect(await raftLabOn([], 'grade', REFERENCE, ...ONE_RUN)).toMatchObject({ code: 0 });
});

it.runIf(process.platform === 'linux').each(shard(MACHINES, []))('%s', async (_, limits) => {
  const machine = [`GOCACHE=${cache}`, ...limits];
  const codes: number[] = [];
  for (const raft of [REFERENCE, GO_SOLUTION, MODULE]) {
    const { code, text } = await raftLabOn(machine, 'grade', raft, ...ONE_RUN);
    expect([0, 2], text).toContain(code);
    expect(text).not.toContain('FAIL');
    codes.push(code);
  }
  const { code, text } = await raftLabOn(machine, 'doctor', '--language', 'go');
  // `doctor` opens more files than `grade`, as `class grade` does. And threads race for a low limit.
  const isStricter = code !== 0 && /`ulimit -[nu]`/.test(text);
  expect(code !== 0, text).toBe(codes.includes(2) || isStricter);
});
