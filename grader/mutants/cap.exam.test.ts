import { expect, it } from 'vitest';
import { labs } from '../../labs/index.ts';
import { gradeLab } from '../run/points.ts';
import { share } from '../testing/exam.test-helper.ts';
import { graderOf, safeHabits } from './cap.test-helper.ts';
import { recordedKills } from './killers.ts';
import { labOf } from './labs.ts';
import { mutants } from './mutants.ts';
import { cappingRule, harmlessMutants } from './pairs.test-helper.ts';

const habitsInLabs = Object.values(safeHabits).flatMap((raft) =>
  labs.map((lab) => ({ raft, lab })),
);

it.each(share(habitsInLabs))('lab $lab.id does not cap $raft.id', async ({ raft, lab }) => {
  const grade = await graderOf(raft, lab);
  const grades = lab.scenarios.map((scenario) => grade(scenario, 1));
  expect(gradeLab(lab, grades).cap).toBe(null);
});

it.each(share(mutants.filter(({ losesData }) => losesData)))('$id is capped', async (mutant) => {
  const lab = labOf(mutant);
  const grade = await graderOf(mutant, lab);
  const killers = recordedKills(mutant).killers.flatMap((id) =>
    lab.scenarios.filter((one) => one.id === id),
  );
  expect(killers.some((killer) => gradeLab(lab, [grade(killer)]).cap !== null)).toBe(true);
});

it.each(share(harmlessMutants))('$id is not capped', async (mutant) => {
  expect(await cappingRule(mutant)).toBe(null);
});
