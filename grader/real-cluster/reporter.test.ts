import { expect, it } from 'vitest';
import type { StepEvent } from '../trace/event.ts';
import { appendEntries, entry, snapshotAt, step } from '../trace/events.test-helper.ts';
import { type EventLine, LineReader } from '../trace/lines.ts';
import { Reporter } from './reporter.ts';

it('leaves out steps while nobody reads, and goes on with their changes', () => {
  const reader = new LineReader();
  const waiting: (() => void)[] = [];
  const reporter = new Reporter((line, done) => {
    reader.add(line);
    waiting.push(done);
    return waiting.length < 2;
  });
  const terms = [1, 2, 3, 4];
  for (const currentTerm of terms) {
    if (currentTerm === 4) for (const done of waiting.splice(0)) done();
    reporter.add(
      step({ n: currentTerm, from: { currentTerm: currentTerm - 1 }, to: { currentTerm } }),
    );
  }
  const states = reader.events.map((event) => 'state' in event && event.state.currentTerm);
  expect(states).toEqual([1, 2, 4]);
});

const large = 'x'.repeat(100_000);
const log = Array.from({ length: 2000 }, () => entry(1, [{ type: 'put', key: 'k', value: large }]));
const head = { from: 'n2', to: 'n1', term: 1 } as const;

/** The lines of some steps, for a reader that is always behind and has always just caught up. */
function linesOf(...steps: readonly StepEvent[]): readonly EventLine[] {
  const lines: EventLine[] = [];
  let catchUp = (): void => {};
  const reporter = new Reporter((line, done) => {
    lines.push(line);
    catchUp = done;
    return false;
  });
  for (const one of steps) {
    reporter.add(one);
    catchUp();
  }
  return lines;
}

function sizeOf(line: EventLine | undefined): number {
  return JSON.stringify(line).length;
}

it('reports a log once, with short commands, also if the Raft removes a field of its own', () => {
  const first = { log, own: 1 };
  const [whole, next] = linesOf(step({ to: first }), step({ to: { log, commitIndex: 1 } }));
  expect(sizeOf(whole)).toBeLessThan(200 * log.length);
  expect(JSON.stringify(whole)).toMatch(/"command":"k=x+…"/);
  expect(sizeOf(next)).toBeLessThan(500);
});

it.each([
  ['a whole log', appendEntries({ entries: log })],
  [
    'large values',
    { ...head, type: 'InstallSnapshotRequest', snapshot: snapshotAt(1, 1, [large]) },
  ],
  [
    'many keys',
    { ...head, type: 'InstallSnapshotRequest', snapshot: snapshotAt(1, 1, [...large]) },
  ],
  ['a chunk', { ...head, type: 'Custom', name: 'SnapshotChunk', body: { [large]: large } }],
] as const)('shortens a message with %s', (_, message) => {
  const [line] = linesOf(
    step({ input: { type: 'deliver', message }, effects: [{ type: 'send', message }] }),
  );
  expect(sizeOf(line)).toBeLessThan(25_000);
  expect(JSON.stringify(line)).toContain('…');
});

it('shortens the snapshot and the own fields of a state, also on the disk', () => {
  const to = { snapshot: snapshotAt(1, 1, large), chunks: [large, large] };
  const event = step({ to });
  const [line] = linesOf({ ...event, effects: [{ type: 'persist', state: event.state }] });
  expect(sizeOf(line)).toBeLessThan(1500);
});

it('reports a heartbeat if the steps before it were left out', () => {
  const lines: EventLine[] = [];
  const waiting: (() => void)[] = [];
  const reporter = new Reporter((line, done) => {
    lines.push(line);
    waiting.push(done);
    return false;
  });
  reporter.add(step({}));
  reporter.add(step({ to: { commitIndex: 1 } }));
  for (const done of waiting.splice(0)) done();
  reporter.add(step({ from: { commitIndex: 1 }, input: { type: 'heartbeatTimeout' } }));
  expect(lines).toMatchObject([{}, { changes: { commitIndex: 1 } }]);
});
