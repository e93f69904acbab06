import { afterAll, expect, it, vi } from 'vitest';
import { RULE_CASES, raftFor } from '../../sandbox/compile/rule-cases.test-helper.ts';
import { shard } from '../../testing/exam.test-helper.ts';
import { inGrading, inLab, withRaft } from './one-verdict.test-helper.ts';
import { inWorkers } from './workers.ts';

// Level `process` verifies a run of every scenario.
vi.mock('node:crypto', async (original) => ({ ...(await original<object>()), randomInt: () => 0 }));

const workers = await inWorkers(1);
afterAll(() => workers.close());

it.for(shard(RULE_CASES))('a verified grading and lab agree on %s', async (one) => {
  const folder = await withRaft('skeleton', raftFor(one));
  const { problem, grades } = await inLab(workers, folder, '2A.6');
  const grade = await inGrading('process', folder, '2A.6');
  if (problem === null) expect(grade).toEqual(grades.get('2A.6'));
  else expect(grade).toMatchObject({ earned: 0, failure: { text: problem } });
});
