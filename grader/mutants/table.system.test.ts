import { expect, it, onTestFinished, vi } from 'vitest';
import { labs } from '../../labs/index.ts';
import type { Excuse, Property } from '../checkers/property.ts';
import { playOn, propertyOf, scenarioOf } from '../run/scenarios.test-helper.ts';
import { searchOf } from '../run/search/graded-search.ts';
import { DecisionTable } from '../run/table/table.ts';
import { load } from '../sandbox/load/load.ts';
import { habits } from './habits.ts';
import { codeOf } from './mutation-test.ts';
import { testedRaft } from './tested-rafts.ts';

async function runsOf(raft: string, id: string, seed = 1, excuse?: Excuse) {
  const { properties, features = [] } = labs.find((lab) => lab.id === id) ?? expect.fail();
  const subject = load(await codeOf(habits.find(({ id }) => id === raft) ?? testedRaft(raft)));
  return new DecisionTable(
    { scenario: { id }, seed, subject, properties, excuse },
    features,
  ).runs();
}

it.each([
  ['old-vote-answers', '2B', 'up-to-date-votes'],
  ['votes-outlive-a-lost-election', '2A', 'leader-has-quorum'],
])('the table finds %s with the same inputs for every seed', async (mutant, lab, rule) => {
  const failures = [];
  for (const seed of [1, 77]) {
    for (const { path, result } of await runsOf(mutant, lab, seed)) {
      if (result.verdict === 'passed') continue;
      failures.push({ rule: result.rule?.id, inputs: path.inputs });
      break;
    }
  }
  expect(failures).toEqual([{ rule, inputs: expect.anything() }, failures[0]]);
});

it('the table takes no snapshot of a no-op that was not applied', async () => {
  const runs = [...(await runsOf('does-not-apply-no-ops', '2D', 1, ({ caps }) => !caps))];
  expect(runs.flatMap(({ result }) => result.rule?.id ?? [])).toEqual([]);
  expect(runs.length).toBeGreaterThan(100);
});

it.each(['votes-in-another-field', 'pre-vote'])(
  '%s passes the table, also as leader',
  async (id) => {
    const runs = [...(await runsOf(id, '2A'))];
    expect(runs.filter(({ result }) => result.verdict !== 'passed')).toEqual([]);
    expect(runs.filter(({ path }) => path.before?.state.role === 'leader').length).toBeGreaterThan(
      20,
    );
  },
);

it.each([
  ['a passed table once', false, 1],
  ['a failed table again', true, 2],
])('a search that fails plays %s', async (_, failsInTable, times) => {
  const runs = vi.spyOn(DecisionTable.prototype, 'runs');
  onTestFinished(() => runs.mockRestore());
  const habit: Property = {
    ...propertyOf(() => null),
    caps: false,
    watch:
      ({ puppets }) =>
      () =>
        failsInTable || puppets.length === 0 ? 'a habit' : null,
  };
  const search = searchOf({ features: [], steps: 1, hasTable: true });
  const subject = load(await codeOf(testedRaft('reference')));
  const result = playOn(
    subject,
    scenarioOf(() => {}, { search }),
    { properties: [habit] },
  );
  expect(result.isExcused).toBe(true);
  expect(runs).toHaveBeenCalledTimes(times);
});
