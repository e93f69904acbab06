import { expect, it } from 'vitest';
import { writeSubmission } from '../sandbox/submissions.test-helper.ts';
import { describeSlow } from '../testing/exam.test-helper.ts';
import { raftLab } from '../testing/run.test-helper.ts';
import { USURPER } from './search/usurper.test-helper.ts';

describeSlow('search', () => {
  it('ends a Raft that hangs or fills the memory', async () => {
    const hang = "/^(a+)+$/.test('a'.repeat(60) + 'b')";
    const folder = await writeSubmission({
      'raft.ts': USURPER.replace('state: { ...state,', `state: ${hang} ? state : { ...state,`),
    });
    const { code, text } = await raftLab('search', folder);
    expect(text).toMatch(/electionTimeout never returns.*Verdict: endless loop/s);
    expect(code).toBe(1);
  });
});
