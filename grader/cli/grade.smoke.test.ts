import { mkdtempSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { execa } from 'execa';
import { expect, it } from 'vitest';
import { writeMutant } from '../class/samples.test-helper.ts';

function grade(folder: string) {
  const args = ['grade', folder, '--scenario=2A.11', '--seeds=1'];
  return execa(process.execPath, ['grader/cli/raft-lab.mjs', ...args], { reject: false });
}

it('the reference passes', async () => {
  const { exitCode, stdout } = await grade('reference');
  expect(stdout).toContain('3 of 3 points');
  expect(exitCode).toBe(0);
});

it('a wrong Raft gets a report', async () => {
  const folder = mkdtempSync(join(tmpdir(), 'raft-grade-'));
  writeMutant(folder, { id: 'ada', mutant: 'votes-for-everybody' });
  const { exitCode, stdout } = await grade(join(folder, 'ada'));
  expect(stdout).toContain('> #8: s1 (follower, term 8) gets RequestVoteRequest from s2');
  expect(exitCode).toBe(1);
});
