import { expect, it } from 'vitest';
import type { Effect, PersistentState } from '../../skeleton/contract/index.ts';
import type { StepEvent } from '../trace/event.ts';
import { appendEntries, entry, snapshotAt, step } from '../trace/events.test-helper.ts';
import { type EventLine, LineReader } from '../trace/lines.ts';
import { diskAfter, emptyDisk } from '../trace/log.ts';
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

it('reports the true disk after a restart, and after steps that it has left out', () => {
  const reader = new LineReader();
  let catchUp = (): void => {};
  const send = (line: EventLine, done: () => void): boolean => {
    reader.add(line);
    catchUp = done;
    return false;
  };
  const lastEffects = (): readonly Effect[] =>
    reader.events.findLast((one) => one.kind === 'step')?.effects ?? [];
  const persisting = (state: PersistentState): StepEvent =>
    step({ effects: [{ type: 'persist', state }] });
  const voted = { ...emptyDisk, currentTerm: 1, votedFor: 'n1' };
  new Reporter(send).add(persisting(voted));

  const restarted = new Reporter(send, { ...emptyDisk, currentTerm: 2 });
  restarted.add(step({ input: { type: 'restart' } }));
  expect(diskAfter(null, lastEffects())).toEqual({ ...emptyDisk, currentTerm: 2 });

  const apply = { type: 'apply', index: 1, entry: entry(1, 'a') } as const;
  restarted.add(persisting({ ...voted, currentTerm: 3 }));
  restarted.add(step({ effects: [apply] }));
  catchUp();
  restarted.add(step({ input: { type: 'heartbeatTimeout' } }));
  expect(lastEffects()).toEqual([{ type: 'persist', state: { ...voted, currentTerm: 3 } }, apply]);
});

it('reports an empty batch as a no-op', () => {
  const [line] = linesOf(step({ to: { log: [entry(2, [])] } }));
  expect(line).toMatchObject({ state: { log: [{ term: 2, payload: { kind: 'noop' } }] } });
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
