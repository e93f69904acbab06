/** The rules of §5.3 and §7: the consistency check, acknowledgements, requests and snapshots. */
import { describe, expect, test } from 'vitest';
import type { ServerId } from '../../../skeleton/contract/index.ts';
import { entry, snapshotAt } from '../../trace/events.test-helper.ts';
import { appendConsistency, honestAcks, honestRequests, snapshots } from '../index.ts';
import {
  append,
  appended,
  askVote,
  config,
  install,
  installed,
  leading,
  log,
  refused,
  send,
  TraceBuilder,
} from '../traces.test-helper.ts';

describe('append-consistency', () => {
  const start = () => new TraceBuilder().boot('n2', { currentTerm: 2, log: log(1, 1) });
  const yes = (match: number) => [send(appended('n2>n1@2', match))];

  test('finds success without a match, for an older term, and without storing the entries', () => {
    expect(
      start()
        .deliver(append('n1>n2@2', { prevLogIndex: 2, prevLogTerm: 2 }), {}, yes(2))
        .verdict(appendConsistency),
    ).toBe(
      'n2 replied success in term 2, but its log does not match at prevLogIndex 2. Request: term 2. Log: term 1.',
    );
    expect(
      start()
        .deliver(append('n1>n2@2', { prevLogIndex: 5, prevLogTerm: 2 }), {}, yes(5))
        .verdict(appendConsistency),
    ).toBe(
      'n2 replied success in term 2, but its log does not match at prevLogIndex 5. Request: term 2. Log: no entry.',
    );
    const echo = [send(appended('n2>n1@1', 1))];
    expect(start().deliver(append('n1>n2@1'), {}, echo).verdict(appendConsistency)).toBe(
      'n2 replied success to a request of term 1, but its own term is 2',
    );
    const request = append('n1>n2@2', {
      prevLogIndex: 1,
      prevLogTerm: 1,
      entries: [entry(2, 'x')],
    });
    expect(start().deliver(request, {}, yes(2)).verdict(appendConsistency)).toBe(
      'n2 replied success in term 2, but it did not store the entry at index 2. Request: "x" (term 2). Log: "c2.1" (term 1).',
    );
  });

  test('allows success for late requests and before the snapshot, and every rejection', () => {
    const late = append('n1>n2@2', { entries: log(1) });
    expect(start().deliver(late, {}, yes(1)).verdict(appendConsistency)).toBeNull();
    const below = new TraceBuilder()
      .boot('n2', { currentTerm: 2, snapshot: snapshotAt(2, 1) })
      .deliver(late, {}, yes(2))
      .deliver(append('n1>n2@2', { prevLogIndex: 1, prevLogTerm: 1 }), {}, [
        send(refused('n2>n1@2')),
      ]);
    expect(below.verdict(appendConsistency)).toBeNull();
  });
});

describe('honest-acks', () => {
  const start = () => new TraceBuilder().boot('n2', { currentTerm: 2, log: log(1, 1, 1) });
  const heartbeat = append('n1>n2@2', { prevLogIndex: 1, prevLogTerm: 1 });

  test('finds an acknowledgement of entries after those of the request', () => {
    expect(
      start()
        .deliver(heartbeat, {}, [send(appended('n2>n1@2', 3))])
        .verdict(honestAcks),
    ).toBe(
      "n2 acknowledged index 3 to n1 in term 2, but its log is known to match the leader's only up to index 1",
    );
  });

  test('finds an acknowledgement after the end of the log', () => {
    expect(
      start()
        .deliver(heartbeat, {}, [send(appended('n2>n1@2', 4))])
        .verdict(honestAcks),
    ).toBe('n2 acknowledged index 4 to n1 in term 2, but its log ends at index 3');
  });

  test('finds an acknowledgement after a snapshot, and one for entries of an earlier leader', () => {
    const request = install('n1>n2@2', snapshotAt(2, 1));
    const answer = [send(installed('n2>n1@2', 3))];
    expect(start().deliver(request, {}, answer).verdict(honestAcks)).toContain(
      'only up to index 2',
    );
    const later = start()
      .deliver(append('n1>n2@2', { prevLogIndex: 3, prevLogTerm: 1 }), {}, [
        send(appended('n2>n1@2', 3)),
      ])
      .deliver(append('n3>n2@3'), { currentTerm: 3 }, [send(appended('n2>n3@3', 3))]);
    expect(later.verdict(honestAcks)).toContain('only up to index 0');
  });

  test('allows entries confirmed earlier in the term, committed entries, and responses to old snapshots', () => {
    const trace = start()
      .deliver(append('n1>n2@2', { prevLogIndex: 2, prevLogTerm: 1 }), {}, [
        send(appended('n2>n1@2', 2)),
      ])
      .deliver(heartbeat, { commitIndex: 3 }, [
        send(appended('n2>n1@2', 2)),
        send(appended('n2>n1@2', 3)),
      ])
      .deliver(install('n3>n2@1', snapshotAt(9, 1)), {}, [send(installed('n2>n3@2', 9))]);
    expect(trace.verdict(honestAcks)).toBeNull();
  });
});

describe('honest-requests', () => {
  const start = () =>
    new TraceBuilder().boot('n1', leading(3, 'n1', { log: log(1, 2, 3), commitIndex: 1 }));
  const sends = (content: object) =>
    start()
      .timeout('n1', {}, [send(append('n1>n2@3', content))])
      .verdict(honestRequests);

  test('finds a leader with a wrong leaderCommit, prevLogTerm or entry', () => {
    expect(sends({ leaderCommit: 2 })).toBe(
      'n1 sent n2 leaderCommit 2 in term 3, but its commitIndex is 1',
    );
    expect(sends({ prevLogIndex: 2, prevLogTerm: 3 })).toBe(
      'n1 sent n2 prevLogIndex 2 with prevLogTerm 3 in term 3, but its log has term 2 there',
    );
    expect(sends({ prevLogIndex: 3, prevLogTerm: 3, entries: [entry(3, 'x')] })).toBe(
      'n1 sent n2 "x" (term 3) for index 4 in term 3, but its log has no entry there',
    );
  });

  test('finds a candidate that sends its commitIndex as lastLogIndex', () => {
    const trace = start().timeout('n1', { role: 'candidate', currentTerm: 4 }, [
      send(askVote('n1>n2@4', 1, 1)),
    ]);
    expect(trace.verdict(honestRequests)).toBe(
      'n1 sent n2 a wrong last entry in term 4. Request: index 1, term 1. Log: index 3, term 3.',
    );
  });

  test('finds a snapshot with the current term as lastIncludedTerm', () => {
    const trace = start().timeout('n1', {}, [send(install('n1>n2@3', { ...snapshotAt(1, 3) }))]);
    expect(trace.verdict(honestRequests)).toBe(
      'n1 sent n2 a snapshot up to index 1 in term 3, but lastIncludedTerm is 3 and the entry there is of term 1',
    );
  });

  test('allows batches, lower leaderCommits, and entries that a snapshot has just replaced', () => {
    expect(
      sends({ prevLogIndex: 1, prevLogTerm: 1, entries: log(1, 2, 3).slice(1, 2) }),
    ).toBeNull();
    expect(sends({ entries: log(1, 2, 3), leaderCommit: 0 })).toBeNull();
    const trace = start().step(
      'n1',
      { type: 'takeSnapshot', index: 1, data: 'd' },
      { snapshot: snapshotAt(1, 1), log: log(1, 2, 3).slice(1) },
      [send(append('n1>n2@3', { entries: log(1, 2) })), send(install('n1>n2@3', snapshotAt(1, 1)))],
    );
    expect(trace.verdict(honestRequests)).toBeNull();
  });
});

describe('snapshots', () => {
  const start = () =>
    new TraceBuilder().boot('n1', {
      currentTerm: 2,
      log: log(1, 1, 2),
      commitIndex: 2,
      lastApplied: 2,
    });
  const takes = (index: number, term: number, data = 'd') =>
    start()
      .step(
        'n1',
        { type: 'takeSnapshot', index, data: 'd' },
        { snapshot: snapshotAt(index, term, data), log: [] },
      )
      .verdict(snapshots);

  test('finds a snapshot with a wrong index, term or data', () => {
    expect(takes(3, 2)).toBe(
      'n1 took a snapshot up to index 3 in term 2, but it has applied only up to index 2',
    );
    expect(takes(2, 2)).toBe(
      'n1 took a snapshot up to index 2 in term 2, but lastIncludedTerm is 2 and the entry there is of term 1',
    );
    expect(takes(2, 1, 'e')).toBe(
      'n1 took a snapshot up to index 2 in term 2, but its data differs from what the state machine handed over',
    );
  });

  test('finds an installed snapshot that is old or differs from the request', () => {
    const old = install('n2>n1@1', snapshotAt(9, 1));
    expect(start().deliver(old, { snapshot: old.snapshot, log: [] }).verdict(snapshots)).toBe(
      'n1 installed a snapshot up to index 9 from a request of term 1, but its own term is 2',
    );
    const sent = install('n2>n1@2', snapshotAt(9, 1));
    expect(
      start()
        .deliver(sent, { snapshot: snapshotAt(9, 2), log: [] })
        .verdict(snapshots),
    ).toBe('n1 installed a snapshot up to index 9 with lastIncludedTerm 2, but the request has 1');
    const back = new TraceBuilder()
      .boot('n1', { snapshot: snapshotAt(5, 1) })
      .deliver(install('n2>n1@1', snapshotAt(3, 1)), { snapshot: snapshotAt(3, 1) });
    expect(back.verdict(snapshots)).toBe(
      'n1 replaced its snapshot up to index 5 with one up to index 3',
    );
  });

  test('finds a snapshot with the servers of another configuration', () => {
    const changed = [...log(1), config(1, ['n1', 'n2'])];
    const takesOf = (index: number, servers: readonly ServerId[], rest = changed.slice(index)) =>
      new TraceBuilder()
        .boot('n1', { currentTerm: 1, log: changed, commitIndex: 2, lastApplied: 2 })
        .step(
          'n1',
          { type: 'takeSnapshot', index, data: 'd' },
          { snapshot: { ...snapshotAt(index, 1, 'd'), servers }, log: rest },
        )
        .verdict(snapshots);
    expect(takesOf(2, ['n2', 'n1'])).toBeNull();
    expect(takesOf(1, ['n1', 'n2', 'n3'])).toBeNull();
    expect(takesOf(2, ['n1', 'n2', 'n3'])).toBe(
      'n1 took a snapshot up to index 2 in term 1, but its servers are n1, n2 and n3 and the configuration there is n1 and n2',
    );
    expect(takesOf(1, ['n1', 'n2'])).toBe(
      'n1 took a snapshot up to index 1 in term 1, but its servers are n1 and n2 and the configuration there is n1, n2 and n3',
    );
  });

  test('allows new and installed snapshots, ignored ones, and late ones', () => {
    expect(takes(2, 1)).toBeNull();
    const trace = start()
      .step('n1', { type: 'takeSnapshot', index: 1, data: 'd' })
      .step(
        'n1',
        { type: 'heartbeatTimeout' },
        { snapshot: snapshotAt(1, 1, 'd'), log: log(1, 1, 2).slice(1) },
      )
      .deliver(install('n2>n1@2', snapshotAt(9, 2)), { snapshot: snapshotAt(9, 2), log: [] })
      .deliver(install('n2>n1@2', snapshotAt(4, 2)));
    expect(trace.verdict(snapshots)).toBeNull();
  });

  test('allows a snapshot of an entry that the same step applies', () => {
    const trace = start().step(
      'n1',
      { type: 'takeSnapshot', index: 3, data: 'd' },
      { commitIndex: 3, lastApplied: 3, snapshot: snapshotAt(3, 2, 'd'), log: [] },
    );
    expect(trace.verdict(snapshots)).toBeNull();
  });
});
