import { mkdtempSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { setTimeout } from 'node:timers/promises';
import { afterEach, expect, it, vi } from 'vitest';
import { playAfterChanges } from './watch.ts';

const folder = mkdtempSync(join(tmpdir(), 'raft-lab-watch-'));
afterEach(() => rmSync(folder, { recursive: true }));

it('a change ends the run and starts another one, which names the file', async () => {
  const runs: (string | undefined)[] = [];
  const print = vi.spyOn(console, 'log').mockImplementation(() => {});
  const stop = playAfterChanges(folder, async (signal, changed) => {
    runs.push(changed);
    // The first two runs would take an hour.
    if (runs.length < 3) await setTimeout(3_600_000, undefined, { signal });
  });
  try {
    writeFileSync(join(folder, 'trace.jsonl'), '');
    for (const file of ['log.ts', 'term.ts']) {
      const before = runs.length;
      writeFileSync(join(folder, file), '');
      await vi.waitFor(() => expect(runs).toHaveLength(before + 1), 60_000);
    }
    expect(runs).toEqual([undefined, 'log.ts', 'term.ts']);
    expect(print.mock.calls.flat()).toEqual([
      '',
      `Waiting for changes in ${folder}. To stop, press Ctrl-C.`,
    ]);
  } finally {
    stop();
    print.mockRestore();
  }
});
