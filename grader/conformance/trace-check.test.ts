import { beforeAll, describe, expect, it } from 'vitest';
import { labs } from '../../labs/index.ts';
import { raft } from '../../reference/raft.ts';
import { sample, TEST_ALL } from '../all-cases.test-helper.ts';
import { subjectWith } from '../mutants/rafts.test-helper.ts';
import { describeEvent } from '../report/story.ts';
import { play } from '../run/play.ts';
import { subjectOf } from '../run/scenarios.test-helper.ts';
import type { Subject } from '../run/subject.ts';
import { explanation, failureExplanation } from './explanation.ts';
import type { RecordedRun } from './run-reader.ts';
import type { Specification } from './spec-query.ts';
import { loadSpecification } from './spec-source.ts';
import { checkTrace, type TraceFindings } from './trace-check.ts';

/** Mutants, a scenario in which each breaks a rule, and the action and operator that explain it. */
const explained: Readonly<Record<string, readonly [string, string, string]>> = {
  'votes-for-everybody': ['2A.12', 'HandleRequestVoteRequest', 'VoteFree'],
  'no-vote-for-oneself-kept': ['2A.12', 'ElectionTimeout', 'OwnVote'],
  'counts-refusals': ['2A.36', 'HandleRequestVoteResponse', 'VoteCounts'],
  'two-of-five-are-a-majority': ['2A.11', 'ElectionTimeout', 'IsQuorum'],
  'leader-stands-again': ['2A.13', 'ElectionTimeout', 'Leads'],
  'append-frees-the-vote': ['2A.20', 'HandleAppendEntriesRequest', 'BecomeFollower'],
  'obeys-an-older-leader': ['2A.28', 'HandleAppendEntriesRequest', 'FromOldLeader'],
  'any-log-wins': ['2B.14', 'HandleRequestVoteRequest', 'LogUpToDate'],
  'nothing-is-compared': ['2B.12', 'HandleAppendEntriesRequest', 'LogOk'],
  'every-append-cuts-the-log': ['2B.17', 'HandleAppendEntriesRequest', 'StoreEntries'],
  'commits-what-it-is-told': ['2B.17', 'HandleAppendEntriesRequest', 'FollowerCommit'],
  'match-index-outlives-the-term': ['2B.33', 'HandleRequestVoteResponse', 'FirstMatchIndex'],
  'counts-answers-of-older-terms': ['2B.33', 'HandleAppendEntriesResponse', 'AnswerCounts'],
  'commits-older-terms-by-counting': ['2B.37', 'HandleAppendEntriesResponse', 'OfOwnTerm'],
  'follower-takes-commands': ['2B.16', 'ClientRequest', 'Leads'],
  'acknowledges-before-it-persists': ['2C.17', 'HandleAppendEntriesRequest', 'Disk'],
  'vote-on-disk-before-the-term': ['2C.18', 'HandleAppendEntriesRequest', 'Disk'],
  'log-not-restored': ['2C.28', 'Restart', 'Disk'],
  'applies-before-it-persists': ['2C.36', 'ClientRequest', 'Disk'],
  'takes-what-is-not-applied': ['2D.18', 'TakeSnapshot', 'MayCompact'],
  'drops-the-suffix': ['2D.14', 'HandleInstallSnapshotRequest', 'KeepsSuffix'],
  'answer-means-everything': ['2D.23', 'HandleInstallSnapshotResponse', 'InstalledIndex'],
  'several-servers-at-once': ['2E.11', 'ChangeServers', 'DiffersByOne'],
  'changes-before-its-own-entry': ['2E.13', 'ChangeServers', 'CommittedInOwnTerm'],
};

/** Mutants, a scenario, and a difference from the specification. */
const different: Readonly<Record<string, readonly [string, string]>> = {
  'append-answers-echo-the-term': ['2A.28', 'AppendEntriesResponse to s4, term: expected 4, got 2'],
  'vote-answers-echo-the-term': ['2A.27', 'RequestVoteResponse to s3, term: expected 4, got 1'],
  'installs-and-does-not-restore': [
    '2D.37',
    'lastApplied is 6, but the state machine is at index 0',
  ],
  'installs-for-old-leaders': ['2D.10', 'applied[1]: expected none, got an entry from a snapshot'],
  'term-after-the-cut': ['2D.45', 'snapshot.lastIncludedTerm: expected 2, got 0'],
  'takes-older-snapshots': ['2D.19', ':\n  snapshot.lastIncludedIndex: expected 4, got 3'],
  'counts-a-name-twice': [
    '2E.11',
    'log at index 2: expected [s1, s3] in term 1, got [s1, s1 again 2, s3] in term 1',
  ],
};

/** Variants, a scenario, and what they do that is not in the specification. */
const beyond: Readonly<Record<string, readonly [string, string | null]>> = {
  'noop-at-start': ['2B.37', null],
  'one-entry-and-empty-heartbeats': ['2B.37', null],
  'silent-refusals': ['2A.27', null],
  'names-nobody': ['2A.4', null],
  'pre-vote': ['2A.4', 'it handles a custom message'],
  stickiness: ['2A.4', 'it ignores its input'],
  'refuses-in-its-own-term': ['2A.4', 'it sends a refusal, which has no effect'],
  'check-quorum': ['2A.5', 'it steps down by itself'],
  'votes-for-its-leader': ['2A.25', 'it votes for the leader of its term'],
  'skips-a-term': ['2A.5', 'it skips a term'],
  'sends-to-itself': ['2A.5', 'it asks itself for its vote'],
  'votes-in-another-field': ['2A.5', 'it keeps votes in another field'],
  'starts-after-a-pause': ['2A.5', 'it uses another timer'],
  'pre-vote-as-a-candidate': ['2A.5', 'it prepares an election in its old term'],
  'noop-with-a-heartbeat': ['2A.5', 'it commits entries or appends a no-op later than it could'],
  'commits-with-heartbeats': ['2B.37', 'it commits later'],
  conversing: ['2E.39', 'it sends a request that is allowed at any time'],
  'drops-on-refusal': ['2B.12', 'it deletes a conflicting entry when it refuses the request'],
  'applies-later': ['2B.13', 'it applies entries later'],
  'keeps-next-index': ['2B.37', null],
  'lazy-snapshots': ['2D.31', 'it applies entries later'],
  'catches-up-first': ['2E.4', 'it knows the matchIndex of a server before it adds the server'],
};

let spec: Specification;
beforeAll(async () => {
  spec = await loadSpecification();
});

function recorded(id: string, subject: Subject): RecordedRun {
  const lab = labs.find(({ scenarios }) => scenarios.some((scenario) => scenario.id === id));
  const scenario = lab?.scenarios.find((each) => each.id === id);
  if (lab === undefined || scenario === undefined) throw new Error(`there is no scenario ${id}`);
  const { properties } = lab;
  const { recording } = play({ scenario, seed: 1, subject, properties, record: true });
  if (recording === null) throw new Error(`${id} was not recorded`);
  return recording;
}

function textOf(findings: TraceFindings): string {
  return explanation(findings, describeEvent).join('\n');
}

describe('the runs of the reference', () => {
  it.runIf(TEST_ALL)('are allowed, in every scenario of every lab', () => {
    const actions = new Map<string, number>();
    const others = new Set<string>();
    const forbidden: string[] = [];
    const subject = subjectOf(raft);
    for (const { id } of sample(
      labs.flatMap(({ scenarios }) => scenarios),
      10,
    )) {
      const findings = checkTrace(spec, recorded(id, subject), { labs });
      if (findings.forbidden !== null) forbidden.push(`${id}: ${textOf(findings)}`);
      for (const [name, n] of findings.actions) actions.set(name, (actions.get(name) ?? 0) + n);
      for (const what of findings.beyond.keys()) others.add(what);
    }
    expect(forbidden).toEqual([]);
    const known = [
      // The reference rejects a list that names a server twice. As a set, that list would be no change.
      'it ignores its input',
      // The integers of the specification end at 2^31 - 1, and 2A.10 has a larger term.
      'the specification does not define its input',
    ];
    expect([...others].filter((what) => !known.includes(what))).toEqual([]);
    expect(actions.size).toBeGreaterThanOrEqual(TEST_ALL ? 13 : 8);
    expect(Math.min(...actions.values())).toBeGreaterThan(TEST_ALL ? 10 : 0);
  });
});

describe('the run of a mutant', () => {
  it.each(sample(Object.entries(explained), 5))('%s', async (id, [scenario, action, operator]) => {
    const run = recorded(scenario, await subjectWith(id));
    const { forbidden } = checkTrace(spec, run, { labs });
    expect(forbidden?.action).toBe(action);
    expect(forbidden?.overrides.map(({ name }) => name)).toContain(operator);
    expect(forbidden?.event.n).toBeLessThanOrEqual(run.events.at(-1)?.n ?? 0);
  });

  it.each(Object.entries(different))('%s', async (id, [scenario, says]) => {
    expect(textOf(checkTrace(spec, recorded(scenario, await subjectWith(id)), { labs }))).toContain(
      says,
    );
  });

  it('has a readable explanation', async () => {
    const run = recorded('2A.12', await subjectWith('votes-for-everybody'));
    expect(`${textOf(checkTrace(spec, run, { labs }))}\n`).toBe(`\
The specification does not allow event 6, a step of s3:
  #6 at 210.826 ms: s3 (candidate, term 1) gets RequestVoteRequest from s2 (term 1, last entry 0)
      votedFor: s3 → s2
      persists term 1, vote for s2, log empty; sets the election timer to 252 ms
      sends RequestVoteResponse to s2 (term 1, granted)
Differences from the closest right result of handleRequestVoteRequest:
  votedFor: expected s3, got s2
  RequestVoteResponse to s2, voteGranted: expected false, got true
Cause: s3 treats this as true, but it is false:
  the server has not voted for another candidate in this term (VoteFree in Raft.tla).
  state.currentTerm = 1, state.votedFor = s3, m.term = 1, m.from = s2
`);
  });

  it('is explained without the syntax of TLA+', async () => {
    const run = recorded('2B.37', await subjectWith('commits-older-terms-by-counting'));
    const other = recorded('2B.33', await subjectWith('match-index-outlives-the-term'));
    const text = [run, other].map((one) => textOf(checkTrace(spec, one, { labs }))).join('\n');
    expect(text).toMatch(/matchIndex: expected \{ s1: 0, s2: 0/);
    expect(text).not.toMatch(/:>|@@|<<|\|->|TRUE|FALSE|Nil/);
  });

  it('names the last step if it is not in the specification', async () => {
    const run = recorded('2A.23', await subjectWith('deaf-to-a-newer-leader'));
    const text = textOf(checkTrace(spec, run, { labs }));
    expect(text).toContain('The specification forbids none of the 7 steps.');
    expect(text).toContain('This includes the last step, event 16: it ignores its input.');
    expect(text).toContain('Cause: s1 breaks this rule:\n  a server adopts a newer term');
  });

  it('calls no step harmless if the run has failed', async () => {
    const run = recorded('2A.23', await subjectWith('deaf-to-a-newer-leader'));
    const findings = checkTrace(spec, run, { labs });
    const told = (isStalled: boolean) =>
      failureExplanation(findings, describeEvent, { broken: null, isStalled }).join('\n');
    expect(told(false)).toMatch(
      /^The run differs from the specification in its last step, event 16: it ignores its input\.\nCause: /,
    );
    expect(told(false)).not.toMatch(/not wrong|forbids none/);
    expect(told(true)).toContain('So it allows a run without progress.');
    expect(told(true)).toContain('may be the cause:\n  it ignores its input');
    expect(told(true)).not.toContain('not wrong');
  });
});

describe('the run of a variant', () => {
  it.each(sample(Object.entries(beyond), 4))('%s', async (id, [scenario, what]) => {
    const findings = checkTrace(spec, recorded(scenario, await subjectWith(id)), { labs });
    expect(findings.forbidden === null ? '' : textOf(findings)).toBe('');
    if (what !== null) expect([...findings.beyond.keys()]).toContain(what);
  });
});
