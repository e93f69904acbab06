import { readdirSync } from 'node:fs';
import { join } from 'node:path';
import { execa } from 'execa';
import { expect, it } from 'vitest';
import { ROOT } from '../sandbox/root.ts';
import { describeSlow } from '../testing/exam.test-helper.ts';
import { GO_SOLUTION } from '../testing/go.test-helper.ts';
import { raftLab } from '../testing/run.test-helper.ts';
import { at, GRADE, gradeOnce, handIn, read } from './go.test-helper.ts';
import { newFolder } from './samples.test-helper.ts';

describeSlow('a class in Go', () => {
  gradeOnce();

  it('a regrade plays only the Raft that has changed', async () => {
    handIn('../new/dan', GO_SOLUTION);
    handIn('../new/cleo', at('class/cleo'));
    const options = ['--only', 'latest', '--out', at('again')];
    const { text } = await raftLab('class', 'regrade', at('results'), at('new'), ...options);
    expect(text).toContain('Graded 1 submission, reused 5.');
    expect(read('again/grades.csv')).toMatch(/^dan,(\d+),\1,/m);
  });

  it('without Go, the grading stops, gives no zero, and resumes with Go', async () => {
    const args = [...GRADE, '--out', at('stopped'), '--shard', '2/6'];
    const command = [join(ROOT, 'grader/cli/raft-lab.mjs'), ...args];
    const { exitCode, stderr } = await execa(process.execPath, command, {
      env: { PATH: newFolder() },
      reject: false,
    });
    expect(stderr).toContain('a Raft in Go needs the command go');
    expect([exitCode, readdirSync(at('stopped/submissions'))]).toEqual([2, []]);
    expect((await raftLab(...args, '--resume')).code).toBe(0);
    expect(read('stopped/grades.csv')).toMatch(/^bob,(\d+),\1,\1,/m);
  });
});
