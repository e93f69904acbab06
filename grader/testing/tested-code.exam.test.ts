import { spawnSync } from 'node:child_process';
import { join } from 'node:path';
import { expect, it } from 'vitest';
import { ROOT } from '../sandbox/root.ts';
import { describeSlow } from './exam.test-helper.ts';

describeSlow('npm test in a clone', () => {
  it('says whose code it tested, and names the lab that was not skipped', () => {
    const vitest = join(ROOT, 'node_modules/vitest/vitest.mjs');
    const args = ['run', 'labs/2A/lab', 'labs/2C/lab', '-t', '2C.1 '];
    const { status, stdout } = spawnSync(process.execPath, [vitest, ...args], {
      cwd: ROOT,
      encoding: 'utf8',
      // Otherwise `.ci/run` counts the tests that `-t` skips here, and fails.
      env: { ...process.env, RAFT_LAB_CI_LOGS: undefined },
    });
    expect(stdout).toContain('Lab 2C tested the reference solution, not your code.');
    expect(stdout).toContain('skeleton/: npx raft-lab lab 2C');
    expect(status).toBe(0);
  });
});
