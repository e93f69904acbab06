/** Safe Rafts that the grader once blamed, each in the scenario that did. */
import { expect, it } from 'vitest';
import { labWith, scenarioIn } from '../run/lab.ts';
import { graderOf } from './cap.test-helper.ts';
import { habits } from './habits.ts';
import { allRaftLabs as labs } from './labs.ts';
import { change, type Mutant, mutantsOf } from './mutant.ts';
import { testedRaft } from './tested-rafts.ts';

async function gradeOf(id: string, ...edits: Mutant['edits']) {
  const [raft = expect.fail()] = mutantsOf(id.slice(0, 2), {
    id: { story: '', source: '', edits },
  });
  return (await graderOf(raft, labWith(labs, id)))(scenarioIn(labs, id));
}

it('a candidate that also asks itself may store its vote late, but before it leads', async () => {
  const never = [
    change.election('[persist(candidate), ', '[persist({ ...candidate, votedFor: null }), '),
    change.election(
      'requests = peers(candidate, env)',
      'requests = [...peers(candidate, env), env.id]',
    ),
  ];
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
