import { readFileSync } from 'node:fs';
import { describe, expect, it } from 'vitest';
import type { RunEnding, RunInfo, TraceEvent } from './event.ts';
import {
  appendEntries,
  entry,
  freshState,
  servers,
  snapshotAt,
  step,
} from './events.test-helper.ts';
import { readTrace, toLines } from './file.ts';
import { RunHash } from './hash.ts';
import { readRecording } from './lines.ts';
import { emptyDisk } from './log.ts';

const run: RunInfo = {
  scenario: '2A.1',
  seed: 7,
  attempt: 1,
  servers,
  puppets: ['n3'],
  initial: servers,
};

/** A short run with an event of every kind, every input and every effect. */
const events: readonly TraceEvent[] = [
  step({
    n: 1,
    from: null,
    input: { type: 'restart' },
    effects: [{ type: 'setTimer', timer: 'election', ms: 151.5 }],
  }),
  step({
    n: 2,
    from: {},
    to: { role: 'candidate', currentTerm: 1, votedFor: 'n2' },
    effects: [
      { type: 'persist', state: { ...emptyDisk, currentTerm: 1, votedFor: 'n2' } },
      {
        type: 'send',
        message: {
          type: 'RequestVoteRequest',
          from: 'n2',
          to: 'n1',
          term: 1,
          lastLogIndex: 0,
          lastLogTerm: 0,
        },
      },
    ],
  }),
  {
    kind: 'world',
    n: 3,
    at: 10,
    text: 'n1 is cut off',
    change: { type: 'links', cut: [['n1', 'n2']] },
  },
  {
    kind: 'puppet',
    n: 4,
    at: 11,
    server: 'n3',
    direction: 'says',
    message: {
      type: 'Custom',
      from: 'n3',
      to: 'n2',
      term: 1,
      name: 'ping',
      body: [null, { a: 1 }],
    },
  },
  step({
    n: 5,
    input: {
      type: 'deliver',
      message: appendEntries({ entries: [entry(3), { term: 3, payload: { kind: 'noop' } }] }),
    },
    sentAt: 4,
    from: { role: 'candidate', currentTerm: 1, votedFor: 'n2' },
    to: {
      role: 'follower',
      currentTerm: 3,
      log: [entry(3), { term: 3, payload: { kind: 'noop' } }],
      commitIndex: 1,
      lastApplied: 1,
    },
    effects: [
      { type: 'apply', index: 1, entry: entry(3) },
      { type: 'cancelTimer', timer: 'heartbeat' },
      { type: 'note', text: 'hm' },
      {
        type: 'send',
        message: {
          type: 'AppendEntriesResponse',
          from: 'n2',
          to: 'n1',
          term: 3,
          success: false,
          matchIndex: 0,
          conflictIndex: 1,
        },
      },
    ],
    crashed: true,
  }),
  step({
    n: 6,
    server: 'n1',
    from: null,
    input: { type: 'restart' },
    effects: [{ type: 'restore', snapshot: snapshotAt(4, 2) }],
    to: { snapshot: snapshotAt(4, 2), commitIndex: 4, lastApplied: 4 },
  }),
  step({
    n: 7,
    server: 'n1',
    input: { type: 'clientRequest', command: { put: 'x' } },
    from: { snapshot: snapshotAt(4, 2), commitIndex: 4, lastApplied: 4 },
    effects: [{ type: 'rejected', leaderId: null }],
  }),
  step({
    n: 8,
    server: 'n1',
    input: { type: 'takeSnapshot', index: 4, data: null },
    from: { snapshot: snapshotAt(4, 2), commitIndex: 4, lastApplied: 4 },
  }),
  step({
    n: 9,
    server: 'n1',
    input: { type: 'changeServers', servers: ['n1'] },
    from: { snapshot: snapshotAt(4, 2), commitIndex: 4, lastApplied: 4 },
    effects: [{ type: 'accepted', index: 5, term: 2 }],
  }),
  { kind: 'crash', n: 10, at: 12, server: 'n1' },
  step({ n: 11, from: null, input: { type: 'restart' } }),
  { kind: 'lost', n: 12, at: 13, message: appendEntries(), sentAt: 5, why: 'down' },
  { kind: 'fault', n: 13, at: 13, server: 'n1', input: { type: 'electionTimeout' } },
];
const ended: RunEnding = {
  verdict: 'wrong',
  rule: { id: 'a-rule', sentence: 'A rule holds.', paper: '§5' },
  text: 'n1 broke it',
  since: 4,
};

const lines = [...toLines(run, events, ended)];

/** The file with one line changed. */
function withLine(number: number, change: (line: Record<string, unknown>) => unknown): string {
  const changed = change(JSON.parse(lines[number - 1] ?? ''));
  return lines.with(number - 1, JSON.stringify(changed)).join('\n');
}

describe('a trace file', () => {
  it('is read as it was written, with the states before the steps', () => {
    const trace = readTrace(`${lines.join('\n')}\n`);
    expect(trace).toEqual({ run, events, ended, hash: expect.any(String) });
    const { hash: _, ...recorded } = trace;
    expect(readRecording(`${lines.join('\n')}\n`)).toEqual(recorded);
  });

  it('has only the changes of a step', () => {
    const { kind, at, crashed, ...others } = JSON.parse(lines[5] ?? '');
    expect({ kind, at, crashed }).toEqual({ kind: 'step', at: 0, crashed: true });
    expect(others).toEqual({
      n: 5,
      server: 'n2',
      input: expect.objectContaining({ type: 'deliver' }),
      sentAt: 4,
      changes: {
        currentTerm: 3,
        role: 'follower',
        log: { from: 1, entries: [entry(3), { term: 3, payload: { kind: 'noop' } }] },
        commitIndex: 1,
        lastApplied: 1,
      },
      effects: expect.any(Array),
    });
    // Nothing changed in this step.
    expect(JSON.parse(lines[7] ?? '')).toEqual({
      kind: 'step',
      n: 7,
      at: 0,
      server: 'n1',
      input: { type: 'clientRequest', command: { put: 'x' } },
      effects: [{ type: 'rejected', leaderId: null }],
    });
  });

  it('of version 1 can still be read', () => {
    const old = readTrace(readFileSync(new URL('version-1.jsonl', import.meta.url), 'utf8'));
    expect(old.events.map(({ n }) => n)).toEqual([1, 2, 3, 4, 5, 6, 7, 8, 9, 10, 11, 12]);
    expect(old.events[4]).toMatchObject({
      before: { role: 'candidate', currentTerm: 1 },
      state: { role: 'follower', currentTerm: 3, log: [entry(3), { term: 3 }] },
      changedFrom: 1,
      crashed: true,
    });
    expect(old.ended).toBeNull();
    expect(readTrace([...toLines(old.run, old.events)].join('\n'))).toEqual(old);
  });

  it('uses one object for equal snapshots, and different ones for others', () => {
    const restarted = events.findIndex(({ n }) => n === 6);
    const other = { snapshot: snapshotAt(4, 3), commitIndex: 4, lastApplied: 4 };
    const changing = [
      ...events.slice(restarted, restarted + 2),
      step({
        n: 8,
        server: 'n1',
        input: { type: 'takeSnapshot', index: 4, data: null },
        from: { snapshot: snapshotAt(4, 2), commitIndex: 4, lastApplied: 4 },
        to: other,
      }),
    ];
    const read = readTrace([...toLines(run, changing)].join('\n')).events;
    const snapshots = read.map((event) => (event.kind === 'step' ? event.state.snapshot : null));
    expect(snapshots[0]).toEqual(snapshotAt(4, 2));
    expect(snapshots[1]).toBe(snapshots[0]);
    expect(snapshots[2]).toEqual(snapshotAt(4, 3));
  });

  it('has a header and an end', () => {
    expect(lines[0]).toBe(
      '{"kind":"header","version":3,"scenario":"2A.1","seed":7,"attempt":1,"servers":["n1","n2","n3"],"puppets":["n3"],"initial":["n1","n2","n3"]}',
    );
    const end = { kind: 'end', events: 13, hash: expect.stringMatching(/^[0-9a-f]{64}$/) };
    expect(JSON.parse(lines.at(-1) ?? '')).toEqual({ ...end, ...ended });
    expect(JSON.parse([...toLines(run, events)].at(-1) ?? '')).toEqual(end);
  });

  it('has the hash of the run', () => {
    const hash = new RunHash();
    for (const event of readTrace(lines.join('\n')).events) hash.add(event);
    expect(lines.at(-1)).toContain(hash.digest());
  });

  it('can have additional fields in data of the submission', () => {
    const more = [
      step({
        from: null,
        input: { type: 'restart' },
        to: Object.assign({}, freshState, { preVotes: ['n1'] }),
      }),
    ];
    expect(readTrace([...toLines(run, more)].join('\n')).events).toEqual(more);
  });

  it('can have wrong numbers of a wrong Raft', () => {
    const wrong = [step({ from: null, input: { type: 'restart' }, to: { commitIndex: -1.5 } })];
    expect(readTrace([...toLines(run, wrong)].join('\n')).events).toEqual(wrong);
  });
});

describe('a file that is not a trace', () => {
  const cases: readonly (readonly [string, string, string])[] = [
    ['nothing', '', 'trace line 1: the file is empty'],
    ['no JSON', `${lines[0]}\n{"kind":`, 'trace line 2: not valid JSON: '],
    [
      '3,000 nested arrays',
      `${lines[0]}\n${lines[1]?.replace('"currentTerm"', `"deep":${'['.repeat(3_000)}${']'.repeat(3_000)},$&`)}`,
      'trace line 2: it has more than 300 levels of nesting',
    ],
    ['no header', lines.slice(1).join('\n'), 'trace line 1: line 1 must be the header'],
    ['two headers', [lines[0], ...lines].join('\n'), 'trace line 2: line 1 must be the header'],
    [
      'another version',
      withLine(1, (line) => ({ ...line, version: 4 })),
      'trace line 1: `version` must be one of [1,2,3]',
    ],
    ['no end', lines.slice(0, -1).join('\n'), 'trace line 14: the file is incomplete'],
    [
      'more after the end',
      [...lines, lines[3]].join('\n'),
      'trace line 16: there are lines after the end',
    ],
    [
      'a missing event',
      lines.toSpliced(3, 1).join('\n'),
      'trace line 14: `events` is 13, but the file has 12 events',
    ],
    [
      'a changed event',
      withLine(4, (line) => ({ ...line, text: 'n2 is cut off' })),
      'trace line 15: `hash` does not match the events',
    ],
    [
      'a changed state',
      withLine(6, (line) => ({ ...line, changes: { currentTerm: 4 } })),
      'trace line 15: `hash` does not match the events',
    ],
    [
      'changes without an earlier state',
      lines.toSpliced(1, 1).join('\n'),
      'trace line 2: there is no earlier `state` for the changes',
    ],
    [
      'another kind',
      withLine(4, (line) => ({ ...line, kind: 'wordl' })),
      'trace line 4: the line has an unknown `kind`: "wordl"',
    ],
    [
      'a missing field',
      withLine(4, ({ text, ...line }) => line),
      'trace line 4: the line has no field `text`',
    ],
    [
      'an unknown field',
      withLine(4, (line) => ({ ...line, why: 1 })),
      'trace line 4: the line has an unknown field `why`',
    ],
    [
      'a role that is none',
      withLine(3, (line) => ({ ...line, state: { ...freshState, role: 'king' } })),
      'trace line 3: `state.role` must be one of ["follower","candidate","leader"]',
    ],
    [
      'a wrong type deep down',
      withLine(3, (line) => ({
        ...line,
        effects: [
          { type: 'send', message: appendEntries({ entries: [] }) },
          { type: 'apply', index: '1', entry: entry(1) },
        ],
      })),
      'trace line 3: `effects[1].index` must be number',
    ],
    [
      'another message',
      withLine(5, (line) => ({ ...line, message: { ...appendEntries(), type: 'Append' } })),
      'trace line 5: `message` has an unknown `type`: "Append"',
    ],
    [
      'a message without a term',
      withLine(5, (line) => ({ ...line, message: { ...appendEntries(), term: null } })),
      'trace line 5: `message.term` must be number',
    ],
    [
      'another payload',
      withLine(3, (line) => ({
        ...line,
        state: { ...freshState, log: [{ term: 1, payload: { kind: 'x' } }] },
      })),
      'trace line 3: `state.log[0].payload` has an unknown `kind`: "x"',
    ],
  ];
  it.each(cases)('%s', (_, text, message) => {
    expect(() => readTrace(text)).toThrow(message);
  });
});
