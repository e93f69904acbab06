import { expect, it } from 'vitest';
import type { RunInfo, StepEvent } from '../trace/event.ts';
import { appendEntries, step } from '../trace/events.test-helper.ts';
import { LineWriter, type TraceLine } from '../trace/lines.ts';
import { LiveRun } from './live-run.ts';
import { clock } from './recorder.ts';

const servers = ['n1', 'n2'];
const run: RunInfo = {
  scenario: 'cluster',
  seed: 1,
  attempt: 1,
  servers,
  puppets: [],
  initial: servers,
};

it('puts the events of all servers in order, although their reports are not', async () => {
  const live = new LiveRun(run, 1);
  const at = clock() - 1_000_000;
  const input = { type: 'deliver', message: appendEntries() } as const;
  const events: readonly StepEvent[] = [
    step({ server: 'n2', n: at + 1, at: at + 1, input, sentAt: at }),
    step({ server: 'n1', n: at, at, input: { type: 'heartbeatTimeout' } }),
  ];
  const writer = new LineWriter();
  for (const event of events) live.add(writer.lineOf(event));
  const lines = await new Promise<readonly TraceLine[]>((resolve) => {
    live.watch((some) => some.length === 2 && resolve(some));
  });
  expect(lines).toMatchObject([
    { server: 'n1', n: 1 },
    { server: 'n2', n: 2, sentAt: 1 },
  ]);
});
