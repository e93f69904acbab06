import { describe, expect, it } from 'vitest';
import { appendEntries, entry, snapshotAt } from '../trace/events.test-helper.ts';
import {
  applyOrder,
  durability,
  electionSafety,
  judge,
  leaderCompleteness,
  logMatching,
  monotonic,
  oneVotePerTerm,
  type Property,
  snapshots,
  stateMachineSafety,
} from './index.ts';
import {
  append,
  appended,
  apply,
  askVote,
  leading,
  log,
  persist,
  send,
  TraceBuilder,
  vote,
} from './traces.test-helper.ts';

/** Is broken at every event that it sees. */
const touchy: Property = {
  id: 'touchy',
  sentence: '',
  paper: '',
  watch:
    () =>
    ({ n }) =>
      `#${n}`,
};

it('no property sees a lost message', () => {
  const { run } = new TraceBuilder();
  const lost = { kind: 'lost', n: 1, at: 0, message: appendEntries(), sentAt: 1 } as const;
  const crash = { kind: 'crash', n: 2, at: 0, server: 'n1' } as const;
  expect(judge(run, [{ ...lost, why: 'weather' }, crash], [touchy])?.text).toBe('#2');
});

describe('a violation names the event that it contradicts', () => {
  /** Three servers have booted, so the first step is #4. Each trace has other steps before the last one. */
  const start = () => new TraceBuilder().timeout('n3');
  const [x, y] = [entry(1, 'x'), entry(1, 'y')];
  const voted = { currentTerm: 1, votedFor: 'n1' };

  const cases: readonly (readonly [string, Property, TraceBuilder, number | null])[] = [
    [
      'the first vote of a term',
      oneVotePerTerm,
      start()
        .deliver(askVote('n1>n3@4'), {}, [send(vote('n3>n1@4'))])
        .deliver(askVote('n1>n3@4'), {}, [send(vote('n3>n1@4'))])
        .deliver(askVote('n2>n3@4'), {}, [send(vote('n3>n2@4'))]),
      5,
    ],
    [
      'the vote that a server changes',
      oneVotePerTerm,
      start()
        .deliver(askVote('n1>n3@1'), voted, [send(vote('n3>n1@1'))])
        .timeout('n3', { votedFor: 'n2' }),
      5,
    ],
    [
      'the first leader of a term',
      electionSafety,
      start()
        .timeout('n1', leading(1, 'n1'), [send(append('n1>n2@1'))])
        .timeout('n1', {}, [send(append('n1>n2@1'))])
        .timeout('n2', leading(1, 'n2')),
      5,
    ],
    [
      'the first entry at an index',
      logMatching,
      start()
        .timeout('n1', { log: [x] })
        .timeout('n3', { log: [x] })
        .timeout('n2', { log: [y] }),
      5,
    ],
    [
      'the first apply at an index',
      stateMachineSafety,
      start()
        .timeout('n1', {}, [apply(1, x)])
        .timeout('n3', {}, [apply(1, x)])
        .timeout('n2', {}, [apply(1, y)]),
      5,
    ],
    [
      'the last apply of a server',
      applyOrder,
      start()
        .propose('n1', 'x', { log: [x], commitIndex: 1 }, [apply(1, x)])
        .timeout('n1', {}, [apply(1, x)]),
      5,
    ],
    [
      'no event if one step applies an entry twice',
      applyOrder,
      start().propose('n1', 'x', { log: [x], commitIndex: 1 }, [apply(1, x), apply(1, x)]),
      null,
    ],
    [
      'the commit of an entry that a leader lacks',
      leaderCompleteness,
      start()
        .timeout('n1', leading(1, 'n1', { log: [x] }))
        .deliver(appended('n2>n1@1', 1), { commitIndex: 1 })
        .timeout('n3', leading(2, 'n3')),
      6,
    ],
    [
      'the election of a leader that lacks an entry',
      leaderCompleteness,
      start()
        .timeout('n1', leading(1, 'n1', { log: [x] }))
        .timeout('n3', leading(2, 'n3'))
        .deliver(appended('n2>n1@1', 1), { commitIndex: 1 }),
      6,
    ],
    [
      'the snapshot of the state machine',
      snapshots,
      start()
        .timeout('n1', { log: [x], commitIndex: 1, lastApplied: 1 })
        .step('n1', { type: 'takeSnapshot', index: 1, data: 'd' })
        .timeout('n1', { snapshot: snapshotAt(1, 1, 'e'), log: [] }),
      6,
    ],
    [
      'the first persist of a term',
      monotonic,
      start()
        .timeout('n1', voted, [persist(voted)])
        .timeout('n1', { log: [x] }, [persist({ ...voted, log: [x] })])
        .crash('n1')
        .boot('n1'),
      5,
    ],
    [
      'the persist that a restart forgets',
      durability,
      start()
        .timeout('n1', voted, [persist(voted)])
        .crash('n1')
        .boot('n1'),
      5,
    ],
    [
      'the step that appended an entry and did not persist it',
      durability,
      start()
        .timeout('n2', { log: log(1) }, [persist({ log: log(1) })])
        .deliver(append('n1>n2@0'), { log: log(1, 1) })
        .deliver(append('n1>n2@0'), { log: log(1, 1, 1) })
        .deliver(append('n1>n2@0'), {}, [send(appended('n2>n1@0', 2))]),
      6,
    ],
    [
      'no event if the step itself appended the entry',
      durability,
      start()
        .deliver(append('n1>n2@0'), { log: log(1) })
        .timeout('n2', {}, [persist({ log: log(1) })])
        .deliver(append('n1>n2@0'), { log: log(1, 1) }, [send(appended('n2>n1@0', 2))]),
      null,
    ],
  ];

  it.each(cases)('%s', (_, property, trace, since) => {
    expect(trace.verdict(property)).not.toBeNull();
    expect(trace.since(property)).toBe(since);
  });
});
