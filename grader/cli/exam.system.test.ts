import { expect, it } from 'vitest';
import { raftLab } from '../testing/run.test-helper.ts';

it('refuses a word that names no catalogue, and lists those of the grader and of the labs', async () => {
  const { code, text } = await raftLab('exam', 'grader/mutants/cap', '3C/growth', 'nonsense');
  expect(code).toBe(2);
  expect(text).toContain('No catalogue matches "nonsense"');
  expect(text).toContain('\n  grader/mutants/cap\n');
  expect(text).toContain('\n  labs/3C/growth');
});
