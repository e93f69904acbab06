/** Lab 2S as a vitest suite, for `npx raft-lab lab 2S --ui`. The reference has no module, so the model solution stands in. */
import { join } from 'node:path';
import { describe, test } from 'vitest';
import { exerciseTest } from '../../grader/cli/lab/vitest-scenarios.ts';
import { lab } from './lab.ts';

const submission = process.env['RAFT_LAB_SUBMISSION'] ?? 'reference';
const isReference = submission === 'reference';
const folder = isReference ? 'labs/solutions/2S' : submission;
const judge = exerciseTest(lab, join(folder, 'Specify.tla'), true);

describe(`Lab ${lab.id} ${lab.title}: ${folder}`, () => {
  for (const { id, name, title, points } of lab.scenarios) {
    test(`${id} ${name}: ${title} [${points}]`, ({ skip }) => judge(id, skip), 300_000);
  }
});
