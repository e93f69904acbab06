import { appendFileSync, mkdirSync, mkdtempSync, rmSync, statSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { afterAll, describe, expect, it } from 'vitest';
import type { Subject } from '../run/subject.ts';
import { bundle } from '../sandbox/compile/bundle.ts';
import { load } from '../sandbox/load/load.ts';
import type { Input, RunInfo, TraceEvent } from '../trace/event.ts';
import { judgeRealRun, type RealRun } from './recorded-run.ts';
import { Recorder } from './recorder.ts';

const root = mkdtempSync(join(tmpdir(), 'raft-recorded-'));
afterAll(() => rmSync(root, { recursive: true }));

const subject = load(await bundle('reference'));
const servers = ['s1'];
const run: RunInfo = {
  scenario: 'cluster',
  seed: 1,
  attempt: 1,
  servers,
  puppets: [],
  initial: servers,
};

/** The run of a server that is alone, from the lines of its recording. */
function realRun(lines: readonly string[], more: Partial<RealRun> = {}): RealRun {
  const folder = mkdtempSync(join(root, 'run-'));
  mkdirSync(join(folder, 's1'));
  appendFileSync(join(folder, 's1/inputs.jsonl'), lines.join('\n'));
  return { run, folder, slowness: 2, down: [], changes: [], ...more };
}

function eventsOf(real: RealRun): readonly TraceEvent[] {
  return [...judgeRealRun(real, { subject, properties: [] }).replay()];
}

const line = (at: number, type: Input['type'], persists?: number): string =>
  JSON.stringify({ at, server: 's1', input: { type }, persists });

describe('the recording of a real server', () => {
  it('has the effects up to a `persist` that a crash prevented', () => {
    const lines = [
      line(1000, 'restart', 0),
      line(5000, 'electionTimeout'),
      line(9000, 'restart', 0),
    ];
    const [, crashed, crash, restart] = eventsOf(realRun(lines));
    expect(crashed).toMatchObject({ n: 2, at: 2, effects: [], crashed: true });
    expect(crash).toMatchObject({ kind: 'crash', n: 3, at: 2 });
    expect(restart).toMatchObject({ n: 4, at: 4, state: { currentTerm: 0 } });
  });

  it('has the `persist` if it reached the disk', () => {
    const [first, election] = eventsOf(
      realRun([line(1, 'restart', 0), line(2, 'electionTimeout')]),
    );
    const written = JSON.stringify(election).split('"persist"').length - 1;
    const lines = [line(1, 'restart', 0), line(2, 'electionTimeout'), line(3, 'restart', written)];
    const events = eventsOf(realRun(lines));
    expect(events.slice(0, 2)).toEqual([first, election]);
    expect(events[3]).toMatchObject({ state: { currentTerm: 1, votedFor: 's1' } });
  });

  it('can end with half a line, also before a restart', () => {
    const half = line(2, 'electionTimeout').slice(0, -3);
    const events = eventsOf(realRun([line(1, 'restart', 0), half, line(3, 'restart', 0), half]));
    expect(events.map(({ kind }) => kind)).toEqual(['step', 'crash', 'step']);
  });

  it('ends with a crash if the server was down at the end', () => {
    expect(eventsOf(realRun([line(1, 'restart', 0)], { down: servers }))).toHaveLength(2);
  });

  it('ends before an input that is too large, also for later starts, and invents no crash there', () => {
    const real = realRun([], { down: servers });
    const folder = join(real.folder, 's1');
    const recorder = new Recorder(folder, 's1');
    recorder.add({ type: 'restart' });
    recorder.add({ type: 'takeSnapshot', index: 1, data: 'x'.repeat(32_000_000) });
    recorder.add({ type: 'electionTimeout' });
    new Recorder(folder, 's1').add({ type: 'restart' });
    expect(statSync(join(folder, 'inputs.jsonl')).size).toBeLessThan(1000);
    const result = judgeRealRun(real, { subject, properties: [] });
    expect(result).toMatchObject({ verdict: 'passed', events: 1, isCut: true, recording: null });
  });

  it('may take more loop turns than a simulated run', () => {
    const busy: Subject = {
      ...subject,
      boot: (place) => ({ ...subject.boot(place), beginCall: () => 1e9 }),
    };
    const real = realRun([line(1, 'restart', 0), line(2, 'electionTimeout')]);
    const result = judgeRealRun(real, { subject: busy, properties: [] });
    expect(result).toMatchObject({ verdict: 'passed', events: 2, isCut: false });
  });

  it('has the changes of the network in their place', () => {
    const change = { type: 'pause', server: 's1' } as const;
    const changes = [{ at: 2, text: 's1 is paused', change }];
    const events = eventsOf(
      realRun([line(1, 'restart', 0), line(3, 'electionTimeout')], { changes }),
    );
    expect(events.map(({ kind }) => kind)).toEqual(['step', 'world', 'step']);
  });
});
