import { expect, it } from 'vitest';
import { labs } from '../../labs/index.ts';
import { gradeLab } from '../run/points.ts';
import { share } from '../testing/exam.test-helper.ts';
import { graderOf, safeHabits } from './cap.test-helper.ts';
import { recordedKills } from './killers.ts';
import { labOf } from './labs.ts';
import { mutants } from './mutants.ts';
import { cappingRule, harmlessMutants, paired, pairs, stallsFirst } from './pairs.test-helper.ts';

const habitsInLabs = Object.values(safeHabits).flatMap((raft) =>
  labs.map((lab) => ({ raft, lab })),
);

it.each(share(habitsInLabs))('lab $lab.id does not cap $raft.id', async ({ raft, lab }) => {
  const grade = await graderOf(raft, lab);
  const grades = lab.scenarios.map((scenario) => grade(scenario, 1));
  expect(gradeLab(lab, grades).cap).toBe(null);
});

const capped = mutants.filter((mutant) => mutant.losesData || stallsFirst(mutant));

it.each(share(capped))('$id is capped', async (mutant) => {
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

/** In these pairs, the harmless bug keeps the run from its unsafe step, mostly by a stall. */
const ESCAPES: Readonly<Record<string, readonly string[]>> = {
  'falsy-vote': [
    'needs-a-strictly-better-log',
    'asks-one-server-after-the-other',
    'voter-raises-the-term',
    'leader-stands-again',
    'answers-every-answer',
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
  'applies-before-it-persists': ['alone-it-stores-no-term', 'no-timer-after-a-restart'],
  'snapshot-term-in-sixteen-bits': [
    'last-applied-stays-behind-the-snapshot',
    'walks-through-its-whole-history',
  ],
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
};

const cases = pairs.map((pair) => ({
  ...pair,
  escapes: ESCAPES[pair.unsafe.id]?.includes(pair.harmless.id) ?? false,
}));

// Not a share: new records of the killers choose other pairs, and then all of them must be played.
it('has the pairs that docs/teachers/scoring.md counts', () => {
  expect(cases.filter(({ escapes }) => escapes)).toHaveLength(Object.values(ESCAPES).flat().length);
  expect([cases.filter(({ escapes }) => !escapes).length, cases.length]).toEqual([101, 130]);
});

it.each(share(cases))(
  '$harmless.id hides $unsafe.id: $escapes',
  async ({ unsafe, harmless, escapes }) => {
    expect((await cappingRule(paired(unsafe, harmless))) === null).toBe(escapes);
  },
);
