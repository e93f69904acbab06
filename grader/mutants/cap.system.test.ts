import { expect, it } from 'vitest';
import { labs } from '../../labs/index.ts';
import { hintsFor } from '../practice/round/hints.ts';
import { rules } from '../practice/round/rules.ts';
import { labWith, scenarioIn } from '../run/lab.ts';
import { gradeLab, skipIfBasisFailed } from '../run/points.ts';
import { failureText } from '../run/report/failure-text.ts';
import { distinct, failuresOf } from '../run/report/failures.ts';
import { searchOf } from '../run/search/graded-search.ts';
import { graderOf, safeHabits } from './cap.test-helper.ts';
import { change, type Mutant, type TestedRaft } from './mutant.ts';
import { mutants } from './mutants.ts';
import { cappingRule, paired } from './pairs.test-helper.ts';

it.each([
  ['ignores-below-commit', '2B.17', 'handles-whole-request'],
  ['ignores-below-commit', '2B.63', 'match-index-as-shown'],
  ['ignores-below-commit-and-acknowledges-it', '2C.16', 'handles-whole-request'],
  ['ignores-below-commit-and-acknowledges-it', '2D.12', 'handles-whole-request'],
] as const)('%s fails %s without a cap, and is told why', async (habit, id, rule) => {
  const lab = labWith(labs, id);
  const scenario = (await graderOf(safeHabits[habit], lab))(scenarioIn(labs, id), 1);
  const run = scenario.failure ?? expect.fail('the scenario passed');
  expect(run.harmless ?? [run.rule?.id]).toEqual([rule]);
  expect(gradeLab(lab, [scenario]).cap).toBe(null);
  const why = /On its own, this loses no data.*below commitIndex/s;
  expect(failureText({ scenario, run, replay: null }).join('\n')).toMatch(why);
  expect(hintsFor(rule)[0]?.join('\n')).toMatch(why);
});

const mutant = (id: string): Mutant => mutants.find((one) => one.id === id) ?? expect.fail(id);

async function gradeOf(raft: TestedRaft, id: string) {
  return (await graderOf(raft, labWith(labs, id)))(scenarioIn(labs, id), 1);
}

it.each([
  ['asks-before-its-own-vote', '2C.15'],
  ['asks-before-its-own-vote', '2C.25'],
  ['votes-for-itself-by-message', '2A.12'],
  ['ignores-below-commit', '2C.19'],
  ['ignores-below-commit', '2B.17'],
] as const)('%s earns the points of %s', async (habit, id) => {
  const { earned, points } = await gradeOf(safeHabits[habit], id);
  expect(earned).toBe(points);
});

it.each([
  ['votes-of-a-lost-election-count', '2A.18', 'leader-has-quorum'],
  ['wins-its-term-twice', '2C.29', 'leader-has-quorum'],
  ['lower-commit-index-lets-a-snapshot-in', '2D.11', 'monotonic'],
  ['refused-snapshot-names-the-last-index', '2D.10', 'honest-acks'],
  ['refused-snapshot-is-counted', '2D.34', 'step-down'],
])('%s is capped in %s', async (id, scenario, rule) => {
  expect(await cappingRule(mutant(id), [scenario])).toBe(rule);
});

it.each([
  ['leader-stays', /liveness bug/],
  ['refusal-has-stored-term', /liveness bug.*a majority can stall for good/],
  ['commit-index-stays', /On its own.*loses data with the usual test for snapshots/],
  ['follower-commit', /raft\.tla, RaftScope and LogCabin/],
  ['conflict-goes', /Log Matching, although no run is known/],
  ['allowed-steps', /^(?!.*(harmless|loses no data|liveness bug))/],
])('the hint of %s claims only what is known', (rule, claim) => {
  expect(hintsFor(rule)[0]?.join(' ')).toMatch(claim);
});

it('each rule says whether it caps', () => {
  expect(rules.filter(({ caps }) => caps === undefined)).toEqual([]);
});

it('a lost command caps the lab, also in a scenario of liveness', async () => {
  expect(await cappingRule(mutant('equal-commands-are-one'))).toBe('commands-are-data');
});

it('a harmless bug does not hide a lost command, and alone is not capped', async () => {
  const harmless = mutant('command-postpones-the-heartbeats');
  const both = paired(mutant('equal-commands-are-one'), harmless);
  expect(await cappingRule(both, ['2B.61'])).toBe('commands-are-data');
  expect(await cappingRule(harmless)).toBe(null);
});

it('a scenario that is not judged shows its own failure, after that of the basis', async () => {
  const basis = await gradeOf(mutant('keeps-the-log'), '2D.1');
  const refuses = change.snapshot(
    'export function handleInstallSnapshotRequest(',
    `export const handleInstallSnapshotRequest = (state, m, env) => {
  const older = { ...m.snapshot, lastIncludedIndex: 0, lastIncludedTerm: 0 };
  return handle(state, { ...m, snapshot: older }, env);
};
function handle(`,
  );
  const own = await gradeOf({ ...mutant('keeps-the-log'), edits: [refuses] }, '2D.15');
  const scenario = skipIfBasisFailed(own, ['2D.1'], [basis]);
  expect(scenario).toMatchObject({ verdict: 'not judged', earned: 0 });
  const { result: run } = distinct(failuresOf([scenario, basis]))[1] ?? expect.fail();
  expect(failureText({ scenario, run, replay: null }).join('\n')).toMatch(
    /^Expected .*\nVerdict: no progress\. The scenario is also not judged, because 2D\.1 /,
  );
});

it.each([
  ['heartbeat', change.timing("'heartbeat', heartbeatIntervalMs)", "'heartbeat', 0)")],
  ['election', change.timing("'election', electionTimeoutMinMs + ", "'election', 0 * ")],
])('a report names the %s timer of 0 ms', async (timer, edit) => {
  const { failure } = await gradeOf({ ...mutant('keeps-the-log'), edits: [edit] }, '2A.1');
  expect(failure?.text).toContain(`set its ${timer} timer to 0 ms`);
  expect(failure?.events).toBeLessThan(2_000);
});

it('a timer of 0 ms may count the time between heartbeats', async () => {
  const edits = [
    change.timing("'heartbeat', heartbeatIntervalMs)", "'heartbeat', 0)"),
    change.raft(
      '  heartbeatTimeout,\n  ',
      `  heartbeatTimeout(s, env) {
      const state = { ...s, ticks: (s.ticks ?? 0) + 1 };
      return state.ticks % 50 === 0 ? heartbeatTimeout(state, env) : { state, effects: [{ type: 'setTimer', timer: 'heartbeat', ms: 0 }] };
    },`,
    ),
  ];
  expect((await gradeOf({ ...mutant('keeps-the-log'), edits }, '2A.1')).failure).toBe(null);
});

it.each([
  ['2E.41', safeHabits['resumes-as-leader']],
  ['2E.23', safeHabits['resumes-as-leader']],
  ['2E.13', mutant('deaf-to-a-newer-leader')],
])('%s takes no old leader for a new one after a harmless violation', async (id, raft) => {
  const { violation, harmless = [] } = await gradeOf(raft, id);
  expect(violation === null ? harmless.length > 0 : violation.rule?.caps === false).toBe(true);
});

it('a search plays a cluster of one, however small its budget is', async () => {
  const edits = [
    change.election(
      'if (!mayStart)',
      "if (env.servers.length === 1) throw new Error('alone');\nif (!mayStart)",
    ),
  ];
  const grade = await graderOf({ ...mutant('keeps-the-log'), edits }, labWith(labs, '2A.41'));
  const search = searchOf({ features: [], steps: 1 });
  expect(grade({ ...scenarioIn(labs, '2A.41'), search }, 3).passed).toBe(0);
});
