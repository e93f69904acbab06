import { expect, it } from 'vitest';
import { describeSlow } from '../../testing/exam.test-helper.ts';
import { raftLab } from '../../testing/run.test-helper.ts';

describeSlow('spec mistakes', () => {
  it('finds mistakes of Raft.tla that only stop progress, and knows a safe one', async () => {
    const names = ['Next.3', 'LogUpToDate.11', 'FollowerCommit.4', 'CommitTo.2'];
    const { code, text } = await raftLab(
      'spec',
      'mistakes',
      ...names,
      '--model',
      'MCTour',
      'MCDuties',
      '--jobs',
      '1',
    );
    expect(text).toMatch(/Next\.3, .* is caught by MCTour\. Spec does not hold/);
    expect(text).toMatch(/LogUpToDate\.11, .* is caught by MCDuties, seed 1\. DenialsHaveAReason/);
    expect(text).toMatch(/CommitTo\.2, .* is safe/);
    expect(text).toContain('Mistakes caught: 3 of 4.');
    expect(code).toBe(0);
  });
});
