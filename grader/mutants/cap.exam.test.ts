import { expect, it } from 'vitest';
import { labs } from '../../labs/index.ts';
import { gradeLab } from '../run/points.ts';
import { shard } from '../testing/exam.test-helper.ts';
import { graderOf, safeHabits } from './cap.test-helper.ts';
import { mutants } from './mutants.ts';
import { cappingRule, isUnsafe, paired, pairs } from './pairs.test-helper.ts';

const habitsInLabs = Object.values(safeHabits).flatMap((raft) =>
  labs.map((lab) => ({ raft, lab })),
);

it.each(shard(habitsInLabs, []))('lab $lab.id does not cap $raft.id', async ({ raft, lab }) => {
  const grade = await graderOf(raft, lab);
  const grades = lab.scenarios.map((scenario) => grade(scenario, 1));
  expect(gradeLab(lab, grades).cap).toBe(null);
});

// `cap-scripted.exam.test.ts` has the unsafe mutants.
const harmlessMutants = mutants.filter((mutant) => !isUnsafe(mutant));

it.each(shard(harmlessMutants, []))('$id is not capped', async (mutant) => {
  expect(await cappingRule(mutant), 'add `breaksSafety: true` if the bug is unsafe').toBe(null);
});

const mutantWith = (id: string) => mutants.find((one) => one.id === id) ?? expect.fail(id);

it.each(shard(['term-of-an-append-answer-not-persisted', 'no-timer-after-a-restart'], []))(
  'a search finds the falling term behind %s, which alone is not capped',
  async (id) => {
    const both = paired(mutantWith('stored-term-in-sixteen-bits'), mutantWith(id));
    expect(await cappingRule(both, ['2C.42'])).toBe('monotonic');
    expect(await cappingRule(mutantWith(id))).toBe(null);
  },
);

it('each pair has an unsafe and a harmless mutant', () => {
  expect(pairs.filter(({ unsafe, harmless }) => !isUnsafe(unsafe) || isUnsafe(harmless))).toEqual(
    [],
  );
});

it.each(shard(pairs))(
  '$harmless.id hides $unsafe.id: $escapes',
  async ({ raft, scenarios, escapes }) => {
    expect((await cappingRule(raft, scenarios)) === null).toBe(escapes);
  },
);
