import { describe, expect, it } from 'vitest';
import { labs } from '../../../labs/index.ts';
import { raft } from '../../../reference/raft.ts';
import { subjectWith } from '../../mutants/rafts.test-helper.ts';
import { subjectOf } from '../../run/scenarios.test-helper.ts';
import { LONG_MS, shard } from '../../testing/exam.test-helper.ts';
import { formatFindings, recorded, spec } from './trace-check.test-helper.ts';
import { checkTrace } from './trace-check.ts';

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

describe('the runs of the reference', { timeout: LONG_MS }, () => {
  it.each(shard(labs, []))('are allowed, in every scenario of lab $id', (lab) => {
    const actions = new Map<string, number>();
    const others = new Set<string>();
    const forbidden: string[] = [];
    const subject = subjectOf(raft);
    for (const { id } of lab.scenarios) {
      const findings = checkTrace(spec, recorded(id, subject), { labs });
      if (findings.forbidden !== null) forbidden.push(`${id}: ${formatFindings(findings)}`);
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
    expect(actions.size).toBeGreaterThanOrEqual(lab.features?.includes('membership') ? 13 : 7);
    expect(Math.min(...actions.values())).toBeGreaterThan(10);
  });
});

describe('the run of a mutant', () => {
  it.each(shard(Object.entries(explained)))('%s', async (id, [scenario, action, operator]) => {
    const run = recorded(scenario, await subjectWith(id));
    const { forbidden } = checkTrace(spec, run, { labs });
    expect(forbidden?.action).toBe(action);
    expect(forbidden?.overrides.map(({ name }) => name)).toContain(operator);
    expect(forbidden?.event.n).toBeLessThanOrEqual(run.events.at(-1)?.n ?? 0);
  });
});

describe('the run of a variant', () => {
  it.each(shard(Object.entries(beyond)))('%s', async (id, [scenario, what]) => {
    const findings = checkTrace(spec, recorded(scenario, await subjectWith(id)), { labs });
    expect(findings.forbidden === null ? '' : formatFindings(findings)).toBe('');
    if (what !== null) expect([...findings.beyond.keys()]).toContain(what);
  });
});
