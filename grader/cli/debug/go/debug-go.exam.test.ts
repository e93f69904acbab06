import { existsSync, rmSync } from 'node:fs';
import { join } from 'node:path';
import { expect, it } from 'vitest';
import { describeSlow } from '../../../testing/exam.test-helper.ts';
import { GO_STEADY, goCopy } from '../../../testing/go.test-helper.ts';
import { inElection } from '../../lab/go.test-helper.ts';
import { withoutDelve } from './debug-go.test-helper.ts';

describeSlow('debug in Go', () => {
  it('reaches a panic in a bare submission whose start function has no name', async () => {
    const replace =
      'Serve(func(d *contract.PersistentState, e *contract.Environment) *Server { return restart(d, e) })';
    const folder = goCopy([
      inElection('panic(s.env.Random())'),
      { file: 'raft.go', find: 'Serve(restart)', replace },
    ]);
    rmSync(join(folder, 'go.mod'));
    const { stdout } = await withoutDelve(folder, '2A.1');
    expect(stdout).toMatch(
      /Verdict: crashed: [^\n]*: (0\.\d+)\n.*FAIL.*panic: .*election\.go:\d+/s,
    );
    const [recorded, again] = [/: (0\.\d+)$/m, /^panic: (\S+)/m].map(
      (one) => one.exec(stdout)?.[1],
    );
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
});
