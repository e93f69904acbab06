import { writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { expect, it } from 'vitest';
import { ResultsDirectory } from './directory.ts';
import { gradeClass } from './grade-class.ts';
import { HOSTILE, handIn, programs, SECRET } from './hostile.test-helper.ts';
import { filesOf, gradingOf, newFolder } from './samples.test-helper.ts';

it('a submission that asks for a secret learns nothing, and the next one is graded', async () => {
  const folder = join(newFolder(), 'class');
  handIn(join(folder, 'mal'), HOSTILE['quotes-a-secret'] ?? {});
  handIn(join(folder, 'zoe'), HOSTILE['reads-a-secret'] ?? {});
  writeFileSync(join(folder, '../secret.txt'), SECRET);
  const out = join(newFolder(), 'results');
  await gradeClass(gradingOf({ folder, out, programs, sandbox: 'process' }));
  for (const content of Object.values(filesOf(out))) expect(content).not.toContain('password');
  const stored = await (await ResultsDirectory.open(out)).readAll();
  expect(stored.map(({ results }) => results.earned)).toEqual([0, 7]);
});
