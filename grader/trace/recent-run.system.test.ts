import { expect, it, vi } from 'vitest';
import { labs } from '../../labs/index.ts';
import { play } from '../run/play.ts';
import { bundle } from '../sandbox/compile/bundle.ts';
import { load } from '../sandbox/load/load.ts';
import { pictureOf, serverAt } from '../viewer/drawing/picture.ts';
import type { RunInfo, TraceEvent, WorldChange } from './event.ts';
import { entry, servers, step } from './events.test-helper.ts';
import { LineReader, LineWriter } from './lines.ts';
import { RecentRun } from './recent-run.ts';
import { SharedLogs } from './state-changes.ts';

const scenarios = labs.flatMap((lab) => lab.scenarios);

/** The newest lines of a run. */
function recentOf(run: RunInfo, events: readonly TraceEvent[], linesMax: number): RecentRun {
  const writer = new LineWriter();
  const recent = new RecentRun(run, linesMax);
  for (const event of events) recent.add(writer.lineOf(event));
  return recent;
}

function eventsOf(recent: RecentRun): readonly TraceEvent[] {
  const reader = new LineReader();
  for (const line of recent.lines) reader.add(line);
  return reader.events;
}

it.each(['2C.1', '2D.5'])('leaves all servers of %s as they are', async (id) => {
  const scenario = scenarios.find((one) => one.id === id);
  const subject = load(await bundle('reference'));
  if (scenario === undefined) expect.fail(`there is no scenario ${id}`);
  const { recording } = play({ scenario, seed: 1, subject, properties: [], record: true });
  if (recording === null) expect.fail('the run was not recorded');
  const { run, events } = recording;
  const serversAfter = (some: readonly TraceEvent[]) =>
    pictureOf({ run, events: some }).lanes.map((lane) => {
      const { state, disk, armed } = serverAt(lane, Number.POSITIVE_INFINITY);
      return [state, disk, Object.keys(armed)];
    });
  for (let count = 40; count <= events.length; count += 40) {
    const first = events.slice(0, count);
    const recent = eventsOf(recentOf(run, first, 20));
    expect(serversAfter(recent)).toEqual(serversAfter(first));
    expect(serversAfter(eventsOf(recentOf(run, recent, 10)))).toEqual(serversAfter(first));
  }
});

it('keeps a partition and a pause until they end', () => {
  const run: RunInfo = {
    scenario: 'cluster',
    seed: 1,
    attempt: 1,
    servers: ['s1', 's2'],
    puppets: [],
    initial: ['s1', 's2'],
  };
  const changes: readonly WorldChange[] = [
    { type: 'links', cut: [['s1', 's2']] },
    { type: 'pause', server: 's1' },
    { type: 'pause', server: 's2' },
    { type: 'resume', server: 's1' },
    { type: 'links', cut: [] },
  ];
  const events = changes.map(
    (change, at): TraceEvent => ({ kind: 'world', n: at + 1, at, text: '', change }),
  );
  const after = (count: number) =>
    eventsOf(recentOf(run, events.slice(0, count), 0)).map(
      (event) => 'change' in event && event.change,
    );
  expect(after(3)).toEqual([changes[0], changes[1], changes[2]]);
  expect(after(5)).toEqual([changes[2]]);
});

it('does not collect the logs of discarded events', () => {
  const extended = vi.spyOn(SharedLogs.prototype, 'extended');
  const run = { scenario: 'cluster', seed: 1, attempt: 1, servers, puppets: [], initial: servers };
  const events = [[], [entry(1)], [entry(1), entry(1)]].map((log) => step({ to: { log } }));
  recentOf(run, events, 0);
  expect(new Set(extended.mock.contexts).size).toBe(2);
  extended.mockRestore();
});
