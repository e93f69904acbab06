/** Lab 2S as a vitest suite, for `npx raft-lab lab 2S --ui`. `npm test` plays the reference, which has no module. */
import { join } from 'node:path';
import { describe, test } from 'vitest';
import { exerciseTest } from '../../grader/cli/lab/vitest-scenarios.ts';
import { lab } from './lab.ts';

const folder = process.env['RAFT_LAB_SUBMISSION'] ?? 'skeleton';
const judge = exerciseTest(lab, join(folder, 'Specify.tla'), true);

describe.skipIf(folder === 'reference')(`Lab ${lab.id} ${lab.title}: ${folder}`, () => {
  for (const { id, name, title, points } of lab.scenarios) {
    test(`${id} ${name}: ${title} [${points}]`, ({ skip }) => judge(id, skip), 300_000);
  }
});
