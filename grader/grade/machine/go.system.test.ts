import { cpSync, existsSync, readFileSync, rmSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { expect, it } from 'vitest';
import { temporaryFolder } from '../../sandbox/process/cleanup.ts';
import { ROOT } from '../../sandbox/root.ts';
import { GO_SOLUTION } from '../../testing/go.test-helper.ts';
import { buildTestRaft } from '../go/build.ts';
import { STANDARD_PACKAGES } from '../go/rules.ts';
import {
  addressSpace,
  copyOfGoCache,
  fileSize,
  ONE_RUN,
  raftLabOn,
} from './machines.test-helper.ts';

const GRADE = ['grade', GO_SOLUTION, ...ONE_RUN];
const onLinux = it.runIf(process.platform === 'linux');

onLinux('a correct Raft has all points in 16 GB of address space', async () => {
  expect(await raftLabOn(addressSpace(16), ...GRADE)).toMatchObject({ code: 0 });
});

onLinux('room for the module of the test Raft alone gives no grade', async () => {
  const kilobytes = Math.ceil((await buildTestRaft('ses')).length / 1_024);
  // With the same imports, the solution is larger than the test Raft in every version of Go.
  const folder = temporaryFolder();
  cpSync(GO_SOLUTION, folder, { recursive: true });
  const imports = STANDARD_PACKAGES.map((path) => `import _ "${path}"\n`);
  writeFileSync(join(folder, 'imports.go'), `package main\n${imports.join('')}`);
  expect(await raftLabOn(fileSize(kilobytes), 'grade', folder, ...ONE_RUN)).toMatchObject({
    code: 2,
  });
});

it('a cache that cannot be made gets advice', async () => {
  const machine = [`GOCACHE=${join(ROOT, 'package.json/cache')}`];
  const { code, text } = await raftLabOn(machine, ...GRADE, '--sandbox', 'process');
  expect([code, text]).toEqual([2, expect.stringContaining('Set GOCACHE to a folder')]);
});

it('a grading compiles the library apart from the submission', async () => {
  const { cache, packages } = await copyOfGoCache();
  // The solution does not import this package.
  const ring = packages.get('container/ring') ?? '';
  rmSync(ring);
  expect(await raftLabOn([`GOCACHE=${cache}`], ...GRADE)).toMatchObject({ code: 0 });
  expect(existsSync(ring)).toBe(true);
});

it('a damaged package in the cache gives no grade, until --resume', async () => {
  const { cache, packages } = await copyOfGoCache();
  const machine = [`GOCACHE=${cache}`];
  const slices = packages.get('slices') ?? '';
  const whole = readFileSync(slices);
  writeFileSync(slices, Buffer.from(whole).fill(0, 4_096, 8_192));
  const [folder, out] = [temporaryFolder(), join(temporaryFolder(), 'out')];
  cpSync(GO_SOLUTION, join(folder, 'ada'), { recursive: true });
  cpSync(join(ROOT, 'reference'), join(folder, 'bob'), { recursive: true });
  const grade = ['class', 'grade', folder, '--out', out, ...ONE_RUN];
  const read = (name: string): string => readFileSync(join(out, name), 'utf8');

  const { code, text } = await raftLabOn(machine, ...grade);
  expect([code, text]).toEqual([2, expect.stringMatching(/ada {2}NOT GRADED.*go clean -cache/)]);
  expect(read('grades.csv')).toMatch(/\nada,,,,not graded yet\r\nbob,\d/);
  expect(read('ungraded.txt')).toBe('ada');
  expect(read('report.html')).toContain('not graded yet, add --resume</b>: ada');

  writeFileSync(slices, whole);
  expect(await raftLabOn(machine, ...grade, '--resume')).toMatchObject({ code: 0 });
  expect(read('report.html')).toContain('<b>2</b>with all points');
});
