/** Each of the three claims behind `OneLeaderEver` can fail. */
import { expect, it } from 'vitest';
import { shard } from '../../../testing/exam.test-helper.ts';
import { openSolver } from '../proof/solver.ts';
import { EVER } from '../proof/theorems.ts';
import { linkWith, type ModuleEdit } from './plan.test-helper.ts';

const R = String.raw;
const solver = await openSolver();
const RESTARTS: ModuleEdit = [
  'Raft.tla',
  /^Next ==.*?\n\n/ms,
  'Next == \\E i \\in Server : Restart(i)\n\n',
];

/** Returns the topics at which the proof fails. */
function failuresOf(...edits: readonly ModuleEdit[]): string[] {
  const own = linkWith([RESTARTS, ...edits]).obligations.filter(({ clause }) => clause === EVER);
  return own
    .filter(({ smt }) => solver.proveLink(smt, 500_000) !== 'proved')
    .map(({ topic }) => topic.name);
}

it('follows from the elections of Core', () => {
  expect(failuresOf()).toEqual([]);
});

it.each(
  shard([
    ['FALSE', 'Figure 3'],
    ['TRUE', 'Figure 3'],
    [R`i \in Leaders /\ term[i] = t`, 'Restart'],
  ] as const),
)('does not follow from HasLed == %s', (text, topic) => {
  expect(failuresOf(['Link.tla', /(?<=^HasLed\(i, t\) == ).*/m, text])).toEqual([topic]);
});

it('refuses another form', () => {
  const edit: ModuleEdit = ['RaftProperties.tla', 't => [](', 't => <>('];
  expect(() => failuresOf(edit)).toThrow('[](P => []Q)');
});

it('is not claimed for a copy that lacks it', () => {
  const edit: ModuleEdit = ['RaftProperties.tla', /^OneLeaderEver ==.*?\n\n/ms, ''];
  expect(linkWith([RESTARTS, edit]).hasEver).toBe(false);
});
