import { expect, it } from 'vitest';
import { describeSlow } from '../testing/exam.test-helper.ts';
import { endOf, KNOWN, writes } from './worker-process.test-helper.ts';

describeSlow('the grader owns the verdict', () => {
  it('kills a process that hangs, and names the announced handler', async () => {
    const hangs = writes(KNOWN, { kind: 'calling', handler: 'clientRequest' });
    expect(await endOf(hangs)).toBe('endless loop: clientRequest never returns');
  });
});
