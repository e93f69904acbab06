import { mkdtempSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { gzipSync } from 'node:zlib';
import { describe, expect, it } from 'vitest';
import { shard } from '../../testing/exam.test-helper.ts';
import { raftLab } from '../../testing/run.test-helper.ts';

/** A compressed file with `count` copies of a text. */
function repeated(text: string, count: number): Buffer {
  return Buffer.concat(new Array<Buffer>(count).fill(gzipSync(text)));
}

describe.each(shard(['explain', 'replay']))('%s refuses a trace file', (command) => {
  async function refusalOf(content: Buffer | string): Promise<string> {
    const file = join(mkdtempSync(join(tmpdir(), 'raft-trace-')), 'trace.jsonl');
    writeFileSync(file, content);
    const { code, text } = await raftLab(command, file);
    expect(code).toBe(2);
    return text;
  }

  it('that was cut off after it was compressed', async () => {
    expect(await refusalOf(gzipSync('{}\n').subarray(0, 12))).toContain('is damaged');
  });

  it('that unpacks to gigabytes', async () => {
    expect(await refusalOf(repeated(' '.repeat(1e6), 5_000))).toContain('too much time or memory');
  });

  it('that fills the memory of its parser', async () => {
    expect(await refusalOf(repeated('['.repeat(1e6), 90))).toContain('too much time or memory');
  });

  it('without printing its commands for the terminal', async () => {
    const text = await refusalOf('\u001B[2J');
    expect(text).toContain('trace line 1: not valid JSON');
    expect(text).not.toContain('\u001B');
  });
});
