/** The reports on a Raft in the style of MIT's lab. `style-reports.exam.test.ts` has its census. */
import { expect, it } from 'vitest';
import { labs } from '../../labs/index.ts';
import { labWith, scenarioIn } from '../run/lab.ts';
import { bundle, type Edit } from '../sandbox/compile/bundle.ts';
import { load } from '../sandbox/load/load.ts';
import { firstReportIn } from './reports/census.test-helper.ts';
import { DUMMY_IN_STATE, inFunction, MIT_MISTAKES, mitRaft } from './reports/mit.test-helper.ts';

const folder = await mitRaft();

/** The whole report in one line; `null` if the scenario passes. */
async function reportIn(id: string, edits: readonly Edit[] = []): Promise<string | null> {
  const subject = load(await bundle(folder, { edits, isQuoted: true }));
  const report = firstReportIn(labWith(labs, id), [scenarioIn(labs, id)], subject);
  expect(report?.findFalseClaims() ?? []).toEqual([]);
  return report?.rows.join(' ').replace(/\s+/g, ' ') ?? null;
}

function reportOn(name: string, id: string): Promise<string | null> {
  return reportIn(id, MIT_MISTAKES[id.slice(0, 2)]?.[name]);
}

it('accepts a dummy entry that stays out of the state and off the disk', async () => {
  expect(await reportIn('2A.6')).toBeNull();
});

it('names a dummy entry in step 1, and says what to write', async () => {
  expect(await reportIn('2A.6', DUMMY_IN_STATE)).toMatch(
    /has a dummy entry .* Start with an empty log .* Look at raft.ts:\d+ \(Make\)/,
  );
  expect(await reportIn('2A.6', MIT_MISTAKES['2C']?.['persists-the-dummy'])).toMatch(
    /has persisted a dummy entry .* without that entry\. Look at raft.ts:\d+ \(persist\)/,
  );
  const malformed = [...DUMMY_IN_STATE, ...inFunction('Make', '[{ term: 0,', '[{ term: -1,')];
  expect(await reportIn('2A.6', malformed)).toMatch(/If that is a dummy entry, leave it out/);
});

it('begins with the dummy entry in a later scenario too, and blames no other code', async () => {
  const report = await reportIn('2B.1', DUMMY_IN_STATE);
  expect(report).toMatch(/In #\d, s\d started with a dummy entry .* Look at raft.ts:\d+ \(Make\)/);
  expect(report).not.toContain('startElection');
});

it('begins with an earlier step whose wrong log a later step relies on', async () => {
  const withEntry = [...DUMMY_IN_STATE, ...inFunction('Make', '[{ term: 0,', '[{ term: 1,')];
  expect(await reportIn('2B.56', withEntry)).toMatch(
    /In #1, s\d left .* at index 1 of its log.* Look at raft.ts:\d+ \(Make\).*Event #\d+ set log/,
  );
});

it.each([
  [
    'steps-down-in-the-same-term',
    '2A.25',
    /\(becomeFollower\).*\(AppendEntries\), where it called/,
  ],
  ['denied-vote-restarts-the-timer', '2A.27', /│ resetElectionTimer\(/],
  ['keeps-old-votes', '2A.16', /│ if \(!rf\.votesGranted\.includes/],
  [
    'loop-ends-at-the-leader',
    '2B.1',
    /no request at all.*\(broadcast\).* after \S+ s and \d\d elections/,
  ],
  ['next-index-too-high', '2B.1', /Look at raft.ts:\d+ \(becomeLeader\)/],
  ['restart-loses-an-entry', '2C.24', /another log than its disk has.*│ if \(disk\.log\.length/],
  ['last-applied-stays', '2D.9', /left lastApplied at 0.* that lastApplied of s\d reaches/],
  [
    'cuts-after-the-new-base',
    '2D.18',
    /│ rf\.log = rf\.log\.slice\(index.*Rule: A snapshot replaces/,
  ],
])('explains %s', async (name, id, expected) => {
  expect(await reportOn(name, id)).toMatch(expected);
});

it('does not blame the line with which a loop leaves out the leader itself', async () => {
  const edits = inFunction('broadcast', 'of env.servers)', 'of [env.id])');
  const report = await reportIn('2B.1', edits);
  expect(report).toContain('no request at all');
  expect(report).not.toContain('decided to skip');
});

it('mentions a copy of the snapshot’s index only if it has stopped to follow the snapshot', async () => {
  expect(await reportOn('commits-an-older-term', '2B.37')).not.toContain('`base`');
  expect(await reportOn('base-not-installed', '2D.9')).toMatch(
    /until #\d+ ended with `base` at 0 and a snapshot up to index \d+\. See \S+ \(InstallSnapshot\)/,
  );
});

it('mentions another added field only if the wrong value depends on it', async () => {
  const withCounter = (find: string, replace: string): readonly Edit[] => [
    ...inFunction('Make', 'base: 0,', 'base: 0, seen: 7,'),
    ...inFunction('startElection', find, replace),
  ];
  const lastIndex = 'lastLogIndex: rf.base + rf.log.length - 1,';
  expect(await reportIn('2B.56', withCounter(lastIndex, 'lastLogIndex: rf.seen,'))).toContain(
    'read `seen`',
  );
  const unrelated = [
    ...inFunction('Make', 'base: 0,', 'base: 0, seen: 7,'),
    { file: 'raft.ts', find: lastIndex, replace: 'lastLogIndex: rf.log.length,' },
    {
      file: 'raft.ts',
      find: '  rf.currentTerm++;',
      replace: '  rf.currentTerm++;\n  rf.seen = rf.seen + 1;',
    },
  ];
  expect(await reportIn('2B.56', unrelated)).not.toContain('`seen`');
});
