import { expect, it } from 'vitest';
import { labs } from '../../labs/index.ts';
import { gradeLab } from '../run/points.ts';
import { share } from '../testing/exam.test-helper.ts';
import { graderOf, safeHabits } from './cap.test-helper.ts';
import { recordedKills } from './killers.ts';
import { labOf } from './labs.ts';
import { mutants } from './mutants.ts';
import { cappingRule, harmlessMutants, paired, pairs } from './pairs.test-helper.ts';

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

/** In these pairs, the harmless bug keeps the run from its unsafe step, mostly by a stall. The edits of the last conflict. */
const ESCAPES: Readonly<Record<string, readonly string[]>> = {
  'three-of-six-elect': [
    'needs-a-strictly-better-log',
    'voter-raises-the-term',
    'timeouts-are-all-the-same',
  ],
  'term-and-index-in-one-number': ['refuses-below-its-commit-index'],
  'entry-terms-in-sixteen-bits': [
    'candidate-names-its-commit-index',
    'next-index-stays',
    'answers-acknowledgements',
  ],
  'counts-answers-of-older-terms': [
    'commit-stops-at-an-older-term',
    'match-index-starts-at-the-end',
    'never-goes-back',
    'needs-a-hint',
    'applies-one-commit-late',
  ],
  'equal-commands-are-one': ['commit-index-never-in-heartbeats', 'applies-one-commit-late'],
  'snapshot-term-in-sixteen-bits': ['last-applied-stays-behind-the-snapshot'],
  'skipped-entries-count-for-the-commit': ['last-applied-stays-behind-the-snapshot'],
  'snapshot-persisted-before-term': ['last-applied-stays-behind-the-snapshot'],
  'snapshot-index-in-sixteen-bits': [
    'last-applied-stays-behind-the-snapshot',
    'never-sends-a-snapshot',
  ],
  'proves-itself-once': ['no-entry-of-its-own', 'talks-to-the-first-servers'],
  'sends-snapshot-with-latest-servers': [
    'talks-to-the-first-servers',
    'follows-no-stranger',
    'no-snapshot-without-itself',
  ],
  'snapshot-before-any-configuration': ['follows-no-stranger', 'no-snapshot-without-itself'],
};

it.each(share(pairs.filter(({ unsafe, harmless }) => !ESCAPES[unsafe.id]?.includes(harmless.id))))(
  '$harmless.id does not hide $unsafe.id',
  async ({ unsafe, harmless }) => {
    expect(await cappingRule(paired(unsafe, harmless))).not.toBe(null);
  },
);
