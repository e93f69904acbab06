import { existsSync, readFileSync, rmSync, writeFileSync } from 'node:fs';
import { dirname, join } from 'node:path';
import { execa } from 'execa';
import { expect, it } from 'vitest';
import { findGo } from '../../../grade/go/toolchain.ts';
import { ROOT } from '../../../grade/root.ts';
import { GO_STEADY, goCopy } from '../../../testing/go.test-helper.ts';
import { filesOfRelease } from '../../../testing/releases/releases.test-helper.ts';
import { inElection } from '../../lab/go.test-helper.ts';

const at = filesOfRelease('0.5.0');

function withoutDelve(folder: string, ...args: readonly string[]) {
  const env = { PATH: dirname(findGo().command), GOBIN: folder };
  const command = [join(ROOT, 'grader/cli/raft-lab.mjs'), 'debug', '--seed', '1', ...args];
  return execa(process.execPath, [...command, '--folder', folder], { env, reject: false });
}

it("runs the test with the contract of 0.5.0, and replaces no file of the student's", async () => {
  const [own, written] = [at('go/failing_step_test.go'), at('go/failing_step2_test.go')];
  writeFileSync(own, 'package main\n');
  const debug = (step: string) => withoutDelve(at('go'), '2A.1', '--step', step);
  expect((await debug('1')).stdout).toMatch(/SetTimer.*Role:follower.*PASS.*go install .*dlv/s);
  await debug('2');
  const changed = `${readFileSync(written, 'utf8')}// Mine.\n`;
  expect(changed).toContain('// Event #2');
  writeFileSync(written, changed);
  const stderr = expect.stringContaining('has your own changes');
  expect(await debug('1')).toMatchObject({ exitCode: 2, stderr });
  expect([own, written].map((path) => `${readFileSync(path)}`)).toEqual([
    'package main\n',
    changed,
  ]);
});

it('reaches a panic in a bare submission whose start function has no name', async () => {
  const replace =
    'Serve(func(d *contract.PersistentState, e *contract.Environment) *Server { return restart(d, e) })';
  const folder = goCopy([
    inElection('panic(s.env.Random())'),
    { file: 'raft.go', find: 'Serve(restart)', replace },
  ]);
  rmSync(join(folder, 'go.mod'));
  const { stdout } = await withoutDelve(folder, '2A.1');
  expect(stdout).toMatch(/Verdict: crashed: [^\n]*: (0\.\d+)\n.*FAIL.*panic: .*election\.go:\d+/s);
  const [recorded, again] = [/: (0\.\d+)$/m, /^panic: (\S+)/m].map((one) => one.exec(stdout)?.[1]);
  expect(Number(again)).toBeCloseTo(Number(recorded), 5);
  expect(existsSync(join(folder, 'contract/raft.go'))).toBe(true);
});

it('repeats a step of lab 2F with the wrapped server', async () => {
  const wrong = { file: GO_STEADY.file, find: '&& logOk', replace: '|| !logOk' };
  const folder = goCopy([GO_STEADY, wrong]);
  rmSync(join(folder, 'go.mod'));
  const { stdout } = await withoutDelve(folder, '2F.4');
  expect(stdout).toMatch(/Name:PreVoteResponse Body:{"granted":true}.*PASS/s);
});
