/** The rules of §5.1 and §5.2: terms, votes, leaders. */
import { describe, expect, test } from 'vitest';
import { snapshotAt } from '../../trace/events.test-helper.ts';
import {
  electionSafety,
  monotonic,
  oneVotePerTerm,
  staleMessages,
  stepDown,
  upToDateVotes,
} from '../index.ts';
import {
  append,
  askVote,
  config,
  install,
  leading,
  log,
  persist,
  refused,
  send,
  TraceBuilder,
  vote,
} from '../traces.test-helper.ts';

describe('election-safety', () => {
  test('finds two leaders in one term', () => {
    const trace = new TraceBuilder()
      .timeout('n1', leading(1, 'n1'))
      .timeout('n2', leading(1, 'n2'));
    expect(trace.verdict(electionSafety)).toBe(
      'n2 became leader of term 1, but n1 already leads that term',
    );
  });

  test('finds AppendEntries of two servers in one term', () => {
    const trace = new TraceBuilder()
      .timeout('n1', leading(1, 'n1'), [send(append('n1>n2@1'))])
      .timeout('n2', leading(2, 'n2'), [send(append('n2>n1@2'))])
      .timeout('n1', { role: 'follower', currentTerm: 2 }, [send(append('n1>n3@2'))]);
    expect(trace.verdict(electionSafety)).toBe(
      'n1 sent an AppendEntriesRequest of term 2, but n2 leads that term',
    );
  });

  test('finds a second leader beside a puppet', () => {
    const trace = new TraceBuilder(['n1', 'n2', 'n3'], ['n2', 'n3'])
      .says(append('n2>n1@3'))
      .timeout('n1', leading(3, 'n1'));
    expect(trace.verdict(electionSafety)).toBe(
      'n1 became leader of term 3, but n2 already leads that term',
    );
  });

  test('allows leaders of different terms, and one that crashes while it is elected', () => {
    const trace = new TraceBuilder()
      .timeout('n1', leading(1, 'n1'), [send(append('n1>n2@1'))])
      .timeout('n2', leading(2, 'n2'), [send(append('n2>n1@2'))])
      .step('n1', { type: 'heartbeatTimeout' }, {}, [send(append('n1>n3@1'))])
      .dies('n3', { type: 'electionTimeout' }, leading(2, 'n3'));
    expect(trace.verdict(electionSafety)).toBeNull();
  });
});

describe('one-vote-per-term', () => {
  test('finds votes for two candidates', () => {
    const trace = new TraceBuilder()
      .deliver(askVote('n1>n3@4'), { currentTerm: 4, votedFor: 'n1' }, [send(vote('n3>n1@4'))])
      .deliver(askVote('n2>n3@4'), {}, [send(vote('n3>n2@4'))]);
    expect(trace.verdict(oneVotePerTerm)).toBe(
      'n3 voted for n2 in term 4, but had already voted for n1 in that term',
    );
  });

  test('a restart frees the own vote of a candidate, unless it has won with it', () => {
    const asks = () =>
      new TraceBuilder().timeout('n3', { currentTerm: 1, votedFor: 'n3' }, [
        send(askVote('n3>n1@1')),
      ]);
    const votesAgain = (trace: TraceBuilder) =>
      trace
        .crash('n3')
        .boot('n3', { currentTerm: 1 })
        .deliver(askVote('n2>n3@1'), {}, [send(vote('n3>n2@1'))])
        .verdict(oneVotePerTerm);
    expect(votesAgain(asks())).toBe(null);
    const input = { type: 'deliver', message: vote('n1>n3@1') } as const;
    expect(votesAgain(asks().dies('n3', input, leading(1, 'n3')))).toBe(null);
    expect(votesAgain(asks().deliver(vote('n1>n3@1'), leading(1, 'n3')))).toBe(
      'n3 voted for n2 in term 1, but had already voted for itself in that term',
    );
  });

  test('a candidate that has voted for a rival may win only without its own vote', () => {
    const gives = () =>
      new TraceBuilder()
        .timeout('n3', { currentTerm: 1, role: 'candidate' }, [send(askVote('n3>n1@1'))])
        .deliver(askVote('n2>n3@1'), { votedFor: 'n2' }, [send(vote('n3>n2@1'))]);
    const wins = (trace: TraceBuilder) =>
      trace.deliver(vote('n1>n3@1'), { role: 'leader' }).verdict(oneVotePerTerm);
    expect(wins(gives().deliver(vote('n2>n3@1')))).toBe(null);
    expect(wins(gives())).toBe(
      'n3 counted its own vote in term 1, but had already voted for n2 in that term',
    );
  });

  test('finds a changed votedFor without a message', () => {
    const trace = new TraceBuilder()
      .timeout('n3', { currentTerm: 2, votedFor: 'n3' })
      .deliver(append('n1>n3@2'), { votedFor: 'n1' });
    expect(trace.verdict(oneVotePerTerm)).toBe('n3 changed its vote in term 2 from n3 to n1');
  });

  test('allows repeated votes, denied votes, and a new vote in the next term', () => {
    const trace = new TraceBuilder()
      .deliver(askVote('n1>n3@1'), { currentTerm: 1, votedFor: 'n1' }, [send(vote('n3>n1@1'))])
      .deliver(askVote('n1>n3@1'), {}, [send(vote('n3>n1@1')), send(vote('n3>n1@1'))])
      .deliver(askVote('n2>n3@1'), {}, [send(vote('n3>n2@1', false))])
      .deliver(askVote('n2>n3@2'), { currentTerm: 2, votedFor: 'n2' }, [send(vote('n3>n2@2'))]);
    expect(trace.verdict(oneVotePerTerm)).toBeNull();
  });

  test('allows another vote after a crash that came before persist and send', () => {
    const trace = new TraceBuilder()
      .dies(
        'n3',
        { type: 'deliver', message: askVote('n1>n3@1') },
        { currentTerm: 1, votedFor: 'n1' },
      )
      .boot('n3')
      .deliver(askVote('n2>n3@1'), { currentTerm: 1, votedFor: 'n2' }, [send(vote('n3>n2@1'))]);
    expect(trace.verdict(oneVotePerTerm)).toBeNull();
  });
});

describe('up-to-date-votes', () => {
  const voter = { currentTerm: 3, log: log(1, 1, 3) };

  test('finds a vote for a longer log with an older last term', () => {
    const trace = new TraceBuilder()
      .boot('n1', voter)
      .deliver(askVote('n2>n1@4', 9, 2), { currentTerm: 4 }, [send(vote('n1>n2@4'))]);
    expect(trace.verdict(upToDateVotes)).toBe(
      'n1 voted for n2 in term 4, but the log of n2 is older. Last entries: n2 (index 9, term 2), n1 (index 3, term 3).',
    );
  });

  test('finds a vote for a shorter log with the same last term', () => {
    const trace = new TraceBuilder()
      .boot('n1', { currentTerm: 3, snapshot: snapshotAt(3, 3) })
      .deliver(askVote('n2>n1@4', 2, 3), { currentTerm: 4 }, [send(vote('n1>n2@4'))]);
    expect(trace.verdict(upToDateVotes)).toBe(
      'n1 voted for n2 in term 4, but the log of n2 is older. Last entries: n2 (index 2, term 3), n1 (index 3, term 3).',
    );
  });

  test('allows an equal log, a newer last term, and a repeated vote after the log has grown', () => {
    const trace = new TraceBuilder()
      .boot('n1', voter)
      .deliver(askVote('n2>n1@4', 3, 3), { currentTerm: 4 }, [send(vote('n1>n2@4'))])
      .deliver(append('n2>n1@4', { prevLogIndex: 3 }), { log: log(1, 1, 3, 4) })
      .deliver(askVote('n2>n1@4', 3, 3), {}, [send(vote('n1>n2@4'))])
      .deliver(askVote('n3>n1@9', 1, 5), { currentTerm: 9 }, [send(vote('n1>n3@9'))]);
    expect(trace.verdict(upToDateVotes)).toBeNull();
  });

  test.each([
    [3, null],
    [2, expect.stringContaining('the log of n2 is older')],
  ])('judges a stored vote for %i entries that is sent after a crash', (length, verdict) => {
    const voted = { currentTerm: 4, votedFor: 'n2' };
    const trace = new TraceBuilder()
      .boot('n1', voter)
      .deliver(askVote('n2>n1@4', length, 3), voted, [persist(voted)])
      .crash('n1')
      .boot('n1', { ...voter, ...voted })
      .deliver(append('n2>n1@4', { prevLogIndex: 3 }), { log: log(1, 1, 3, 4) })
      .deliver(askVote('n2>n1@4', length, 3), {}, [send(vote('n1>n2@4'))]);
    expect(trace.verdict(upToDateVotes)).toEqual(verdict);
  });

  test.each([null, 'n2', 'n3'])('allows a vote for the leader after one for %s', (votedFor) => {
    const following = { currentTerm: 4, votedFor: 'n2', log: log(1, 1, 3, 4) };
    const trace = new TraceBuilder()
      .boot('n1', { ...voter, votedFor })
      .deliver(append('n2>n1@4', { prevLogIndex: 3 }), following)
      .deliver(askVote('n2>n1@4', 3, 3), {}, [send(vote('n1>n2@4'))]);
    expect(trace.verdict(upToDateVotes)).toBeNull();
  });
});

describe('monotonic', () => {
  test('finds a lower term', () => {
    const trace = new TraceBuilder()
      .boot('n1', { currentTerm: 5 })
      .deliver(askVote('n2>n1@3'), { currentTerm: 3 });
    expect(trace.verdict(monotonic)).toBe('n1 went back from term 5 to term 3');
  });

  test('finds a cleared vote, a lower commitIndex and a lower lastApplied', () => {
    const state = {
      currentTerm: 2,
      votedFor: 'n2',
      log: log(1, 1),
      commitIndex: 2,
      lastApplied: 2,
    };
    const start = () => new TraceBuilder().boot('n1', state);
    expect(start().deliver(append('n2>n1@2'), { votedFor: null }).verdict(monotonic)).toBe(
      'n1 cleared its vote for n2 in term 2',
    );
    expect(start().deliver(append('n2>n1@2'), { commitIndex: 1 }).verdict(monotonic)).toBe(
      'n1 decreased its commitIndex from 2 to 1 in term 2',
    );
    expect(start().deliver(append('n2>n1@2'), { lastApplied: 1 }).verdict(monotonic)).toBe(
      'n1 decreased its lastApplied from 2 to 1 in term 2',
    );
  });

  test('finds a restart with a lower term than on disk', () => {
    const trace = new TraceBuilder()
      .timeout('n1', { currentTerm: 4 }, [persist({ currentTerm: 4 })])
      .crash('n1')
      .boot('n1', { currentTerm: 0 });
    expect(trace.verdict(monotonic)).toBe('n1 restarted with term 0, but its disk has term 4');
  });

  test('allows a restart without unpersisted data, and a new term without a vote', () => {
    const trace = new TraceBuilder()
      .timeout('n1', { currentTerm: 1, votedFor: 'n1' }, [persist({ currentTerm: 1 })])
      .deliver(append('n2>n1@3'), {
        currentTerm: 3,
        votedFor: null,
        commitIndex: 1,
        lastApplied: 1,
      })
      .crash('n1')
      .boot('n1', { currentTerm: 1 });
    expect(trace.verdict(monotonic)).toBeNull();
  });
});

describe('step-down', () => {
  test('finds a leader that ignores a higher term', () => {
    const trace = new TraceBuilder()
      .timeout('n1', leading(1, 'n1'))
      .deliver({ ...refused('n2>n1@4') });
    expect(trace.verdict(stepDown)).toBe(
      'n1 received an AppendEntriesResponse of term 4 from n2, but is still in term 1',
    );
  });

  test('finds a leader that adopts the term but stays leader', () => {
    const trace = new TraceBuilder()
      .timeout('n1', leading(1, 'n1'))
      .deliver(vote('n2>n1@4', false), { currentTerm: 4 });
    expect(trace.verdict(stepDown)).toBe(
      'n1 received a RequestVoteResponse of term 4 from n2, but is a leader in that term instead of a follower',
    );
  });

  test('finds a candidate that ignores the leader of its term', () => {
    const trace = new TraceBuilder()
      .timeout('n1', { role: 'candidate', currentTerm: 2 })
      .deliver(append('n2>n1@2'));
    expect(trace.verdict(stepDown)).toBe(
      'n1 received an AppendEntriesRequest of term 2 from n2, but is still a candidate in that term',
    );
  });

  test('finds a candidate that adopts the term but stays a candidate', () => {
    const trace = new TraceBuilder()
      .timeout('n1', { role: 'candidate', currentTerm: 1 })
      .deliver(askVote('n2>n1@2'), { currentTerm: 2 });
    expect(trace.verdict(stepDown)).toBe(
      'n1 received a RequestVoteRequest of term 2 from n2, but is a candidate in that term instead of a follower',
    );
  });

  test('allows ignoring a RequestVoteRequest, and a removed server that ignores everything', () => {
    const trace = new TraceBuilder()
      .deliver(append('n2>n1@1'), { currentTerm: 1, log: [config(1, ['n2', 'n3'])] })
      .deliver(askVote('n3>n2@9'))
      .deliver(append('n3>n1@9'))
      .deliver(install('n3>n2@9', snapshotAt(1, 1)), { currentTerm: 9 });
    expect(trace.verdict(stepDown)).toBeNull();
  });
});

describe('stale-messages', () => {
  test('finds a leader that steps down for an old heartbeat', () => {
    const trace = new TraceBuilder()
      .timeout('n1', leading(2, 'n1'))
      .deliver(append('n2>n1@1'), { role: 'follower' });
    expect(trace.verdict(staleMessages)).toBe(
      'n1 changed from leader to follower in term 2 because of an AppendEntriesRequest of term 1',
    );
  });

  test('finds a vote in the current term for a request of an older one', () => {
    const trace = new TraceBuilder()
      .boot('n1', { currentTerm: 3 })
      .deliver(askVote('n2>n1@2'), { votedFor: 'n2' });
    expect(trace.verdict(staleMessages)).toBe(
      'n1 voted for n2 in term 3 because of a RequestVoteRequest of term 2',
    );
  });

  test('allows a leader to step down on its own', () => {
    const trace = new TraceBuilder()
      .timeout('n1', leading(2, 'n1'))
      .step('n1', { type: 'heartbeatTimeout' }, { role: 'follower' })
      .deliver(append('n2>n1@1'), {}, [send(refused('n1>n2@2'))]);
    expect(trace.verdict(staleMessages)).toBeNull();
  });
});
