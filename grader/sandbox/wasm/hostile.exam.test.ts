import { mkdtempSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { expect, it } from 'vitest';
import { shard } from '../../testing/exam.test-helper.ts';
import { raftLab } from '../../testing/run.test-helper.ts';
import { forever, GROW, PRINT, tinyModule } from './modules.test-helper.ts';

it.each(
  shard([
    ['hangs', forever(), /endless loop.*restart never returns/is],
    ['prints nothing for ever', forever(PRINT), /endless loop/i],
    ['fills its memory', GROW, /fills its memory/],
  ] as const),
)('a grading gives a verdict to a module that %s', async (_, does, expected) => {
  const folder = mkdtempSync(join(tmpdir(), 'module-'));
  writeFileSync(join(folder, 'raft.wasm'), tinyModule({ does, data: '' }).wasm, 'base64');
  const { code, text } = await raftLab('grade', folder, '--scenario', '2A.1', '--seeds', '1');
  expect([code, text]).toEqual([1, expect.stringMatching(expected)]);
});
