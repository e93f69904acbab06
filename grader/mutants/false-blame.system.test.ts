/** Safe Rafts that the grader once blamed, each in the scenario that did. */
import { expect, it } from 'vitest';
import { labWith, scenarioIn } from '../run/lab.ts';
import { graderOf } from './cap.test-helper.ts';
import { habits } from './habits.ts';
import { allRaftLabs as labs } from './labs.ts';
import { change, type Mutant, mutantsOf } from './mutant.ts';
import { codeOf } from './mutation-test.ts';
import { testedRaft } from './tested-rafts.ts';
import { gradeWholeLab } from './whole-labs.test-helper.ts';

async function gradeOf(id: string, ...edits: Mutant['edits']) {
  const [raft = expect.fail()] = mutantsOf(id.slice(0, 2), {
    id: { story: '', source: '', edits },
  });
  return (await graderOf(raft, labWith(labs, id)))(scenarioIn(labs, id));
}

it('a candidate that also asks itself may store its vote late, but before it leads', async () => {
  const never = testedRaft('vote-sent-to-itself-not-persisted').edits;
  const late = change.election(
    'finished.state, effects: [',
    'finished.state, effects: [persist(candidate), ',
  );
  expect((await gradeOf('2C.25', ...never, late)).failure).toBe(null);
  expect((await gradeOf('2C.1', ...never)).violation?.rule).toMatchObject({
    id: 'durability',
    caps: true,
  });
});

it("a follower's one stale reply costs its leader no scenario", async () => {
  const { edits } = habits.find(({ id }) => id === 'old-term-in-reply') ?? expect.fail();
  const { earned, points } = await gradeOf('2F.18', ...edits);
  expect(earned).toBe(points);
});

it('a server may return to its stored commitIndex while it begins a pre-vote', async () => {
  const edits = ['recalls-its-commit-index-later', 'pre-vote-as-a-candidate'].flatMap(
    (id) => testedRaft(id).edits,
  );
  expect((await gradeOf('2C.41', ...edits)).failure).toBe(null);
});

it.each([
  // It wins alone, crashes before its write is done, and then votes for another server.
  [testedRaft('alone-leads-and-rejects'), '2H.9', 1],
  // It fails if the leader is removed, which must be so with half of any seeds.
  [habits.find(({ id }) => id === 'no-cluster-of-one') ?? expect.fail(), '2E.7', 0.5],
])('other seeds cost no more points in $1', async (raft, id, share) => {
  const scenario = scenarioIn(labs, id);
  const lab = { ...labWith(labs, id), scenarios: [scenario] };
  expect(gradeWholeLab(await codeOf(raft), lab, 52904881).earned).toBe(share * scenario.points);
});
