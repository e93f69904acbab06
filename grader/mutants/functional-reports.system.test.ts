/** The lines that reports name in code that builds its changes first, and applies only some of them. */
import { expect, it } from 'vitest';
import { labs } from '../../labs/index.ts';
import { labWith, scenarioIn } from '../run/lab.ts';
import { bundle, type Edit } from '../sandbox/compile/bundle.ts';
import { load } from '../sandbox/load/load.ts';
import { FUNCTIONAL_MISTAKES, functionalRaft } from './functional.test-helper.ts';
import { change } from './mutant.ts';
import { firstReportIn } from './reports/census.test-helper.ts';

const folder = await functionalRaft();

function mistake(id: string): readonly Edit[] {
  return Object.values(FUNCTIONAL_MISTAKES).find((lab) => id in lab)?.[id] ?? expect.fail(id);
}

async function reportIn(id: string, edits: readonly Edit[]): Promise<string> {
  const subject = load(await bundle(folder, { edits, isQuoted: true }));
  const report =
    firstReportIn(labWith(labs, id), [scenarioIn(labs, id)], subject) ??
    expect.fail(`${id} passes`);
  expect(report.findFalseClaims()).toEqual([]);
  return report.text;
}

const NEWER_TERM = "{ currentTerm: m.term, role: 'follower', votedFor: null, leaderId: null }";

/** Each builds the state for a newer term in every call of `updateTerm`. */
const UNAPPLIED = {
  'an argument': `set(${NEWER_TERM})`,
  'an element of a list': `...[${NEWER_TERM}].map(set)`,
  'a copy of a copy': `set({ ...Object.assign({}, ${NEWER_TERM}) })`,
};

it.each(Object.entries(UNAPPLIED))(
  'names no change that stays unapplied in %s',
  async (_, code) => {
    const style = change.term(`set(${NEWER_TERM})`, code);
    const unchanged = await reportIn('2A.13', [style, ...mistake('tally-before-vote')]);
    expect(unchanged).toMatch(/but did not become leader\.$/);
    // The role changes in this event, but by another line.
    const changed = await reportIn('2A.18', [style, ...mistake('stale-vote-counts')]);
    expect(changed).toMatch(
      /Look at election.ts:39 \(becomeLeader\), where #\d+ set role, and at election.ts:\d+ \(tally\) and election.ts:\d+ \(onVoteResponse\), where it used that code\.$/,
    );
  },
);

it('names the same line if the change is applied', async () => {
  expect(await reportIn('2C.24', mistake('term-not-saved'))).toMatch(
    /Look at term.ts:25 \(updateTerm\), where #\d+ set currentTerm, and at (?!.*update\.ts).* used that code\.$/,
  );
});

it('does not say "set" of a field that keeps its value', async () => {
  expect(await reportIn('2B.10', [change.log('fresh < 0', 'fresh <= 0')])).toContain(
    'replication.ts:143 (store), where it assigned log without changing it',
  );
});

it('follows a value into a curried function', async () => {
  expect(await reportIn('2B.10', mistake('first-entry-only'))).toMatch(
    /log.ts:52 \(merge\), where #\d+ computed log/,
  );
});

it('does not name a function that only chooses between its arguments', async () => {
  const report = await reportIn('2C.1', [change.replication('(s) })), save)', '(s) })))')]);
  expect(report).toMatch(
    /Look at replication.ts:143 \(store\), where #\d+ set log, and at (?!.*update\.ts).* used that code\.$/,
  );
});

it('does not say that a function which only joins effects has decided on one', async () => {
  const report = await reportIn('2A.28', [
    change.replication('respond(m, () => no),', 'seq(follow(env, m), respond(m, () => no)),'),
  ]);
  expect(report).toContain('put off its election timeout');
  expect(report).not.toContain('update.ts');
  expect(await reportIn('2B.29', mistake('longer-log-needed'))).toContain(
    'Look at election.ts:71 (answer) and election.ts:84 (onVoteRequest), where',
  );
});

it('names a constant that a circular import leaves undefined', async () => {
  const report = await reportIn('2A.1', [
    change.term(
      'import { armElectionTimer }',
      "import './election.ts';\nimport { armElectionTimer }",
    ),
    change.election('const hasWon =', 'const saveAll = seq(save);\nconst hasWon ='),
    change.election('becomeCandidate(env),\n      save,', 'becomeCandidate(env),\n      saveAll,'),
    change.raft('import { onElectionTimeout', "import './term.ts';\nimport { onElectionTimeout"),
  ]);
  expect(report).toContain('is not a function');
  expect(report).toContain(
    'Circular import: election.ts:48 reads `save` before term.ts:14 has run',
  );
});
