/** The rules of lab 2G, and the older rules in a joint configuration. */
import { describe, expect, test } from 'vitest';
import type { LogEntry, ServerId } from '../../../skeleton/contract/index.ts';
import { ADMINISTRATOR } from '../../trace/administrator.ts';
import { commitRule, leaderHasQuorum, logMatching, oneChangeUnderWay } from '../index.ts';
import {
  append,
  appended,
  apply,
  config,
  install,
  leading,
  persist,
  send,
  TraceBuilder,
  vote,
} from '../traces.test-helper.ts';
import { jointProperties } from './joint.ts';

const servers = ['a', 'b', 'c', 'd', 'e'];
const old = ['a', 'b', 'c'];
const next = ['a', 'd', 'e'];

function entryWith(voters: unknown): LogEntry {
  const payload = { kind: 'config', servers, voters } as const;
  return { term: 1, payload };
}

const joint = entryWith([old, next]);

function booted(entry: LogEntry): TraceBuilder {
  return new TraceBuilder(servers, [ADMINISTRATOR]).boot('a', { log: [entry], currentTerm: 1 });
}

describe('a step that leaves the joint configuration', () => {
  function leaves(
    first: ServerId,
    second: ServerId,
    commitIndex: number,
    voters = next,
  ): string | null {
    const entry = entryWith([old, voters]);
    return booted(entry)
      .timeout('a', leading(1, 'a'))
      .deliver(appended(`${first}>a@1`, 1))
      .deliver(appended(`${second}>a@1`, 1), { commitIndex, log: [entry, entryWith([voters])] })
      .verdictOf([...jointProperties, oneChangeUnderWay, commitRule]);
  }

  test('may commit it with both majorities', () => {
    expect(leaves('b', 'd', 1)).toBeNull();
    expect(leaves('d', 'b', 2, ['a'])).toBeNull();
  });

  test('is wrong without a commit, or with one majority', () => {
    expect(leaves('b', 'd', 0)).toContain('left the joint configuration at index 1');
    expect(leaves('d', 'e', 1)).toContain('of the old voters "a", "b" and "c", only "a" has');
    expect(leaves('b', 'c', 1)).toContain('of the new voters "a", "d" and "e", only "a" has');
    expect(leaves('d', 'e', 2, ['a'])).toContain('of the old voters');
  });

  test('wins its election by the joint configuration', () => {
    const won = booted(joint).deliver(
      vote('d>a@1'),
      leading(1, 'a', { log: [joint, entryWith([next])] }),
    );
    expect(won.verdict(leaderHasQuorum)).toContain('without a majority of the old voters');
    expect(won.verdict(oneChangeUnderWay)).toContain('not committed');
  });
});

describe('the field voters', () => {
  /** The verdicts on a copy of `original` with these voters, in each place that can have one. */
  function copies(original: LogEntry, voters: unknown): readonly (string | null)[] {
    const entry = entryWith(voters);
    const snapshot = { lastIncludedIndex: 1, lastIncludedTerm: 1, data: null, servers, voters };
    const effects = [
      persist({ log: [entry] }),
      persist({ snapshot }),
      send(append('a>b@1', { entries: [entry] })),
      send(install('a>b@1', snapshot)),
      apply(1, entry),
    ];
    return [
      booted(original).timeout('b', { log: [entry] }),
      booted(original).timeout('a', { log: [], snapshot }),
      ...effects.map((effect) => booted(original).timeout('a', {}, [effect])),
    ].map((trace) => trace.verdictOf(jointProperties));
  }
  const malformed = [
    null,
    3,
    'a',
    {},
    old,
    [],
    [[]],
    [old, old, old],
    [['a', 'a']],
    [['x']],
    [[1]],
  ];

  test('is named if it is malformed', () => {
    for (const verdict of malformed.flatMap((voters) => copies(joint, voters)))
      expect(verdict).toMatch(/^well-formed-voters: .*`voters`/);
  });

  test('is the same in every copy', () => {
    for (const verdict of [undefined, [next], [next, old]].flatMap((voters) =>
      copies(joint, voters),
    ))
      expect(verdict).toMatch(/^voters-are-kept/);
  });

  test('has any order within a list, and all servers by default', () => {
    expect(copies(config(1, servers), [servers.toReversed()]).filter(Boolean)).toEqual([]);
  });

  test('means nothing in a run without an administrator', () => {
    for (const voters of [...malformed, [old]]) {
      const trace = new TraceBuilder(servers)
        .boot('b', { log: [joint] })
        .boot('a', { log: [entryWith(voters)] })
        .deliver(vote('d>a@1'))
        .deliver(vote('e>a@1'), leading(1, 'a'));
      expect(trace.verdictOf([logMatching, leaderHasQuorum])).toBeNull();
    }
  });
});

test.each([
  [[old], [old, next], 0, true],
  [[old], [['a', 'b']], 1, true],
  [[old], [['a', 'b']], 0, false],
  [[old], [next], 1, false],
  [[old, next], [old], 1, false],
])('quorums-overlap: %j to %j at commitIndex %i is %s', (from, to, commitIndex, isRight) => {
  const first = entryWith(from);
  const trace = booted(first).timeout(
    'a',
    leading(1, 'a', { commitIndex, log: [first, entryWith(to)] }),
  );
  expect(trace.verdictOf(jointProperties)?.split(':')[0]).toBe(
    isRight ? undefined : 'quorums-overlap',
  );
});

test('a voter starts elections until it knows that it is a learner', () => {
  const stands = (commitIndex: number): string | null =>
    booted(joint)
      .boot('b', { log: [joint, entryWith([next])], commitIndex })
      .timeout('b', { role: 'candidate', currentTerm: 2 })
      .verdictOf(jointProperties);
  expect(stands(1)).toBeNull();
  expect(stands(2)).toMatch(/^only-voters-stand/);
});
