import { cpSync, mkdtempSync, readFileSync, rmSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { dirname, join } from 'node:path';
import { execa } from 'execa';
import { unzipSync } from 'fflate';
import { expect, it } from 'vitest';
import { findGo } from '../../grade/go/toolchain.ts';
import { ROOT } from '../../sandbox/root.ts';
import { GO_SOLUTION, goCopy } from '../../testing/go.test-helper.ts';
import { raftLab } from '../../testing/run.test-helper.ts';
import { chooseService } from '../cluster/choose-service.ts';

const BROKEN = 'package main\nvar broken int = "one"\n';
const withText = (file: string, replace: string): string => goCopy([{ file, find: '', replace }]);

/** The stubs in TypeScript, beside the solution in Go. */
function besideStubs(): string {
  const folder = goCopy();
  for (const name of ['kv.ts', 'assert.ts', 'service']) {
    cpSync(join(ROOT, 'skeleton', name), join(folder, name), { recursive: true });
  }
  return folder;
}

it('lists the code in kv/ that no scenario has run', async () => {
  const args = ['3A', '--test', '3A.1', '--coverage', '--folder', GO_SOLUTION];
  const { code, text } = await raftLab('lab', ...args);
  expect(text).toMatch(/kv.server\.go:\d+(-\d+)? +all of .*Restore.*statements ran/s);
  expect(code).toBe(0);
});

it.each([
  ['a service', 'kv/store.go', 'old, exists := r.store[operation.Key]', 'Apply'],
  ['a client', 'kv/client.go', 'Call(operation contract.Operation) {', 'Call'],
])('repeats the panic of %s in a test', async (_, file, find, handler) => {
  const folder = goCopy([{ file, find, replace: `${find}\n\tpanic(operation.Key)` }]);
  rmSync(join(folder, 'go.mod'));
  const env = { PATH: dirname(findGo().command), GOBIN: folder };
  const args = [join(ROOT, 'grader/cli/raft-lab.mjs'), 'debug', '3A.1', '--seed', '1'];
  const { stdout } = await execa(process.execPath, [...args, '--folder', folder], { env });
  expect(stdout).toMatch(RegExp(`stops in ${handler},.*FAIL.*panic: .*${file}:\\d+`, 's'));
});

it('packs the service in Go instead of the stubs', async () => {
  const folder = besideStubs();
  const out = join(folder, 'work.zip');
  await raftLab('pack', folder, '--out', out, '--lab', '3A', '--jobs', '1');
  const names = Object.keys(unzipSync(readFileSync(out)));
  expect(names).toEqual(expect.arrayContaining(['raft.go', 'kv/kv.go', 'kv/server.go']));
  expect(names.filter((name) => !name.endsWith('.go'))).toEqual([]);
});

it('gives real servers the service in Go, unless it is a stub', async () => {
  expect((await chooseService(besideStubs())).announcement).toMatch(/your service: .*kv.kv\.go/);
  const { announcement } = await chooseService(join(ROOT, 'skeleton/go'));
  expect(announcement).toMatch(/the kit's service, until you have written .*kv.kv\.go/);
});

it('grades the Raft and the service of a class without each other', async () => {
  const root = mkdtempSync(join(tmpdir(), 'class-'));
  const handIn = (path: string, source: string): void =>
    cpSync(source, join(root, 'class', path), { recursive: true });
  handIn('ada', withText('own.go', BROKEN));
  handIn('bob', withText('kv/own.go', BROKEN));
  handIn('cleo', join(ROOT, 'reference'));
  rmSync(join(root, 'class/cleo/kv.ts'));
  handIn('cleo/kv', join(GO_SOLUTION, 'kv'));
  const args = ['--scenario', '2A.1', '3A.1', '--seeds', '1', '--jobs', '1'];
  await raftLab('class', 'grade', join(root, 'class'), ...args, '--out', join(root, 'results'));
  const read = (path: string): string => readFileSync(join(root, 'results', path), 'utf8');
  expect(read('grades.csv')).toMatch(/ada,\d+,(\d+),0,\1,.*bob,\d+,(\d+),\2,0,.*cleo,(\d+),\3,/s);
  expect(read('grades.csv')).not.toMatch(/^\w+,\d+,0,/m);
  expect(read('submissions/bob/student.txt')).toContain('kv/own.go:2: cannot use');
  expect(read('submissions/cleo/result.json')).toMatch(/"go": "1\.\d+/);
});
