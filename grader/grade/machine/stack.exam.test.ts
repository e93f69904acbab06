/** A small stack must not turn an endless recursion into killed processes, which cost the points of other scenarios. */
import { writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { expect, it } from 'vitest';
import { temporaryFolder } from '../../sandbox/process/cleanup.ts';
import { describeSlow } from '../../testing/exam.test-helper.ts';
import { ONE_RUN, raftLabOn, stackSize } from './machines.test-helper.ts';
import { IN_TYPESCRIPT } from './test-rafts.ts';

describeSlow('an endless recursion', () => {
  it.runIf(process.platform === 'linux').each([
    [512, 2, /stack size is below 2 MB/],
    [2_048, 1, /calls itself|call stack|recursion/],
  ])('with a stack of %i KB gives exit code %i, and doctor agrees', async (size, code, text) => {
    const folder = temporaryFolder();
    const recursion = 'raft.restart = function again() { return [again()]; };';
    writeFileSync(join(folder, 'raft.ts'), IN_TYPESCRIPT + recursion);
    const graded = await raftLabOn(stackSize(size), 'grade', folder, ...ONE_RUN);
    expect(graded).toEqual({ code, text: expect.stringMatching(text) });
    const doctor = await raftLabOn(stackSize(size), 'doctor');
    expect(doctor.text.includes('`ulimit -s`')).toBe(code === 2);
  });
});
