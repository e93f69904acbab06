import { Buffer } from 'node:buffer';
import { expect, it } from 'vitest';
import { context, LOSSES, NASTY, perfect, REPLAY, sample } from './samples.test-helper.ts';
import { stepSummary } from './step-summary.ts';

it('has a table for each lab', () => {
  const lines = stepSummary(sample(), context).split('\n');
  expect(lines.slice(0, 17)).toEqual([
    '## ada: 7.5 of 19.5 points',
    '',
    '### Lab 2A Leader election: 6 of 18 points',
    '',
    ...LOSSES.map((line) => `- ${line}`),
    '',
    '|   | Scenario | Points | Seeds | Verdict |',
    '| - | -------- | -----: | ----: | ------- |',
    '| ❌ | 2A.1 initial-election | 0/5 | 0/2 | no progress |',
    '| ⏭️ | 2A.2 re-election | 0/4 | 0/2 | not judged |',
    '| ❌ | 2A.3 one-vote | 2/4 | 1/2 | wrong: one-vote (§5.2) |',
    '| ✅ | 2A.4 quiet-followers | 3/3 | 2/2 | passed |',
    '| ✅ | 2A.5 few-messages | 2/2 | 2/2 | passed |',
    '',
  ]);
  expect(stepSummary(perfect(), context)).not.toContain('<details>');
});

it('has each failure with its replay command', () => {
  const text = stepSummary(sample(), context);
  expect(text.match(/<details>/g)).toHaveLength(2);
  expect(text).toContain(REPLAY);
});

it('escapes the texts of a submission', () => {
  const text = stepSummary(sample({ text: NASTY, submission: '<a>|`*_[' }), context);
  expect(text.split('\n')[0]).toBe('## &#60;a&#62;&#124;&#96;&#42;&#95;&#91;: 7.5 of 19.5 points');
  const tags = new Set(text.match(/<[^>]*>/g));
  expect([...tags].sort()).toEqual(
    ['</details>', '</pre>', '</summary>', '<details>', '<pre>', '<summary>'].sort(),
  );
  expect(text).not.toContain('`');
});

it('stays below 1 MiB', () => {
  const text = stepSummary(sample({ text: '🙂'.repeat(1_000_000) }), context);
  expect(Buffer.byteLength(text)).toBeLessThan(1024 * 1024);
  expect(text).toMatch(/There are more failures in the results\.\n$/);
});
