/** Figure 2: "Updated on stable storage before responding to RPCs". */
import { describe, expect, test } from 'vitest';
import { entry, snapshotAt } from '../../trace/events.test-helper.ts';
import { durability, judge, safetyProperties, watchAll } from '../index.ts';
import {
  append,
  appended,
  askVote,
  install,
  installed,
  leading,
  log,
  noop,
  persist,
  refused,
  send,
  TraceBuilder,
  vote,
} from '../traces.test-helper.ts';

describe('durability of terms and votes', () => {
  const voted = { currentTerm: 1, votedFor: 'n1' };

  test('finds a message that is sent before the persist', () => {
    const trace = new TraceBuilder().deliver(askVote('n1>n3@1'), voted, [
      send(vote('n3>n1@1')),
      persist(voted),
    ]);
    expect(trace.verdict(durability)).toBe(
      'n3 sent n1 a RequestVoteResponse in term 1, but its disk has term 0. Persist first, then send.',
    );
  });

  test('finds a vote that is not persisted', () => {
    const trace = new TraceBuilder()
      .deliver(append('n2>n3@1'), { currentTerm: 1 }, [
        persist({ currentTerm: 1 }),
        send(appended('n3>n2@1', 0)),
      ])
      .deliver(askVote('n1>n3@1'), voted, [send(vote('n3>n1@1'))]);
    expect(trace.verdict(durability)).toBe(
      'n3 voted for n1 in term 1, but its disk has no vote in term 1. Persist first, then send.',
    );
  });

  test('a candidate must persist its own vote only before it leads with it', () => {
    const asks = () =>
      new TraceBuilder().timeout('n1', { ...voted, role: 'candidate' }, [
        persist({ currentTerm: 1 }),
        send(askVote('n1>n2@1')),
      ]);
    const heartbeat = send(append('n1>n2@1'));
    const wins = (trace: TraceBuilder, effects = [heartbeat]) =>
      trace.deliver(vote('n2>n1@1'), leading(1, 'n1'), effects).verdict(durability);
    expect(asks().verdict(durability)).toBe(null);
    expect(wins(asks(), [persist(voted), heartbeat])).toBe(null);
    expect(wins(asks().deliver(vote('n3>n1@1')))).toBe(null);
    expect(wins(asks(), [heartbeat, persist(voted)])).toBe(
      'n1 counted its own vote to become leader, but its disk has no vote in term 1. Persist first, then send.',
    );
  });

  test('finds a restart without the vote, with an older term, or with another log', () => {
    const start = () =>
      new TraceBuilder()
        .timeout('n1', { ...voted, log: log(1) }, [persist({ ...voted, log: log(1) })])
        .crash('n1');
    expect(
      start()
        .boot('n1', { currentTerm: 1, log: log(1) })
        .verdict(durability),
    ).toBe('n1 restarted with no vote in term 1, but its disk has a vote for n1 in term 1');
    expect(start().boot('n1').verdict(durability)).toBe(
      'n1 restarted with term 0, but its disk has term 1',
    );
    expect(start().boot('n1', voted).verdict(durability)).toBe(
      'n1 restarted with no entry at index 1, but its disk has "c1.1" (term 1) there',
    );
    const behind = new TraceBuilder()
      .timeout('n1', {}, [persist({ snapshot: snapshotAt(3, 1) })])
      .boot('n1');
    expect(behind.verdict(durability)).toBe(
      'n1 restarted with no snapshot, but its disk has a snapshot up to index 3',
    );
  });

  test('allows repeated persists, Custom messages, and the loss of data that no message has shown', () => {
    const trace = new TraceBuilder()
      .timeout('n2', {}, [
        send({ type: 'Custom', from: 'n2', to: 'n3', term: 7, name: 'preVote', body: null }),
      ])
      .deliver(askVote('n1>n3@1'), voted, [persist(voted), persist(voted), send(vote('n3>n1@1'))])
      .deliver(askVote('n2>n3@1'), {}, [send(vote('n3>n2@1', false))])
      .dies(
        'n3',
        { type: 'deliver', message: append('n2>n3@5') },
        { currentTerm: 5, votedFor: null },
      )
      .boot('n3', voted);
    expect(trace.verdict(durability)).toBeNull();
  });
});

describe('durability of entries', () => {
  const disk = (...terms: number[]) => persist({ currentTerm: 2, log: log(...terms) });
  const request = append('n1>n2@2', { entries: log(1, 2) });

  test('finds an acknowledged entry that the disk lacks, or has in another version', () => {
    const acks = (...stored: number[]) =>
      new TraceBuilder()
        .deliver(request, { currentTerm: 2, log: log(1, 2) }, [
          disk(...stored),
          send(appended('n2>n1@2', 2)),
        ])
        .verdict(durability);
    expect(acks(1)).toBe(
      'n2 acknowledged index 2 to n1 in term 2, but its disk lacks the entry at index 2. Persist first, then send.',
    );
    expect(acks(1, 1)).toBe(
      'n2 acknowledged index 2 to n1 in term 2, but its disk lacks the entry at index 2. Persist first, then send.',
    );
    expect(acks(1, 2)).toBeNull();
  });

  test('finds an acknowledged snapshot that is not persisted', () => {
    const sent = install('n1>n2@2', snapshotAt(5, 2));
    const effects = [persist({ currentTerm: 2 }), send(installed('n2>n1@2', 5))];
    const trace = new TraceBuilder().deliver(
      sent,
      { currentTerm: 2, snapshot: sent.snapshot },
      effects,
    );
    expect(trace.verdict(durability)).toBe(
      'n2 acknowledged index 5 to n1 in term 2, but its disk lacks the entry at index 1. Persist first, then send.',
    );
  });

  test('finds a leader that counts itself for an entry that it has not persisted', () => {
    const start = () =>
      new TraceBuilder()
        .timeout('n1', leading(1, 'n1'), [persist({ currentTerm: 1, votedFor: 'n1' })])
        .propose('n1', 'x', { log: [entry(1, 'x')] }, [
          send(append('n1>n2@1', { entries: [entry(1, 'x')] })),
        ]);
    expect(start().deliver(appended('n2>n1@1', 1), { commitIndex: 1 }).verdict(durability)).toBe(
      'n1, leader of term 1, counted itself to commit index 1, but has not persisted index 1. It was appended at #5 by `clientRequest`, which did not persist it.',
    );
    const others = start()
      .deliver(appended('n2>n1@1', 1))
      .deliver(appended('n3>n1@1', 1), { commitIndex: 1 });
    expect(others.verdict(durability)).toBeNull();
  });

  test('allows heartbeats, rejections, and entries after a snapshot', () => {
    const trace = new TraceBuilder()
      .deliver(request, { currentTerm: 2, log: log(1, 2) }, [
        disk(1, 2),
        send(appended('n2>n1@2', 2)),
      ])
      .deliver(append('n1>n2@2'), {}, [send(appended('n2>n1@2', 0)), send(refused('n2>n1@2'))])
      .step(
        'n2',
        { type: 'takeSnapshot', index: 1, data: 'd' },
        { snapshot: snapshotAt(1, 1), log: log(1, 2).slice(1) },
      )
      .deliver(append('n1>n2@2', { prevLogIndex: 1, prevLogTerm: 1 }), {}, [
        send(appended('n2>n1@2', 2)),
      ])
      .crash('n2')
      .boot('n2', { currentTerm: 2, log: log(1, 2) });
    expect(trace.verdict(durability)).toBeNull();
  });
});

describe('all properties together', () => {
  const voted = { currentTerm: 1, votedFor: 'n1' };
  const x = entry(1, 'x');

  /** A correct run: an election, one command on all servers, and a crash of the leader. */
  function quiet(): TraceBuilder {
    const sent = append('n1>n2@1', { entries: [noop(1)] });
    const more = append('n1>n2@1', {
      prevLogIndex: 1,
      prevLogTerm: 1,
      entries: [x],
      leaderCommit: 1,
    });
    const candidate = { ...voted, role: 'candidate' } as const;
    return new TraceBuilder()
      .timeout('n1', candidate, [
        persist(voted),
        send(askVote('n1>n2@1')),
        send(askVote('n1>n3@1')),
      ])
      .deliver(askVote('n1>n2@1'), voted, [persist(voted), send(vote('n2>n1@1'))])
      .deliver(vote('n2>n1@1'), leading(1, 'n1', { log: [noop(1)] }), [
        persist({ ...voted, log: [noop(1)] }),
        send(sent),
      ])
      .deliver(sent, { log: [noop(1)] }, [
        persist({ ...voted, log: [noop(1)] }),
        send(appended('n2>n1@1', 1)),
      ])
      .deliver(appended('n2>n1@1', 1), { commitIndex: 1, lastApplied: 1 }, [
        { type: 'apply', index: 1, entry: noop(1) },
      ])
      .propose('n1', 'x', { log: [noop(1), x] }, [
        persist({ ...voted, log: [noop(1), x] }),
        send(more),
        { type: 'accepted', index: 2, term: 1 },
      ])
      .deliver(more, { log: [noop(1), x], commitIndex: 1 }, [
        persist({ ...voted, log: [noop(1), x] }),
        send(appended('n2>n1@1', 2)),
      ])
      .deliver(appended('n2>n1@1', 2), { commitIndex: 2, lastApplied: 2 }, [
        { type: 'apply', index: 2, entry: x },
      ])
      .crash('n1')
      .boot('n1', { ...voted, log: [noop(1), x] });
  }

  test('accept a correct run', () => {
    expect(quiet().verdictOf([...safetyProperties, durability])).toBeNull();
  });

  test('return the first violation with its property and event', () => {
    const trace = quiet().timeout('n3', leading(1, 'n3'));
    const violation = judge(trace.run, trace.events, [...safetyProperties, durability]);
    expect(violation?.property.id).toBe('leader-has-quorum');
    expect(violation?.event.n).toBe(trace.events.length);
    const watch = watchAll(safetyProperties, trace.run);
    expect(trace.events.map(watch).filter((found) => found !== null)).toHaveLength(1);
  });

  test('have unique ids, and sentences', () => {
    const all = [...safetyProperties, durability];
    expect(new Set(all.map(({ id }) => id)).size).toBe(all.length);
    for (const { id, sentence, paper } of all) {
      expect(id).toMatch(/^[a-z]+(-[a-z]+)*$/);
      expect(sentence).toMatch(/^[A-Z].*\.$/);
      expect(paper).toMatch(/§|Figure/);
    }
  });
});
