import { expect, it } from 'vitest';
import { shard } from '../testing/exam.test-helper.ts';
import { repeatText, SEED } from '../testing/seed.test-helper.ts';
import { habits } from './habits.ts';
import { labsWithHabit } from './labs.ts';
import { codeOf } from './mutation-test.ts';
import { gradeWholeLab } from './whole-labs.test-helper.ts';

const cases = habits.flatMap((habit) => labsWithHabit(habit).map((lab) => ({ habit, lab })));
const sample = cases.filter(({ lab }) => lab.id === '2A').slice(0, 1);

it.each(shard(cases, sample))(
  '$habit.id keeps 90 points in lab $lab.id',
  async ({ habit, lab }) => {
    const { earned, cap } = gradeWholeLab(await codeOf(habit), lab, SEED);
    const repeat = repeatText('habits.exam', `${habit.id}.* lab .?${lab.id}`);
    expect(cap, repeat).toBe(null);
    expect(earned, repeat).toBeGreaterThanOrEqual(90);
    if (lab.id === habit.lab) expect(earned, repeat).toBeLessThan(100);
  },
);
