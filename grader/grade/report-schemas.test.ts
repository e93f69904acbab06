import * as fc from 'fast-check';
import { expect, it } from 'vitest';
import type { RunBlock } from '../run/report/blocks.ts';
import { plainText } from '../run/report/plain-text.ts';
import { parseMessage } from './message-schemas.ts';
import { LINES_MAX, shortBlocks } from './report-limits.ts';
import { blocks } from './report-schemas.ts';

const step = { kind: 'step', n: 1, label: '#1', text: 'a' } as const;

it('the grader accepts all blocks that a worker has limited', async () => {
  const text = fc.constantFrom('a', 'b'.repeat(5_000));
  const lines = fc.tuple(fc.constantFrom(0, 1, 1_499, 3_001), text);
  const texts = lines.map(([count, line]) => Array<string>(count).fill(line));
  const block = fc.oneof(
    texts.map((lines): RunBlock => ({ kind: 'text', lines })),
    texts.map((cells): RunBlock => ({ kind: 'table', rows: cells.map((cell) => [cell]) })),
    text.map((text): RunBlock => ({ kind: 'facts', text })),
    fc.tuple(texts, texts).map(([details, remarks]): RunBlock => ({ ...step, details, remarks })),
  );
  const law = fc.property(fc.array(block, { maxLength: 5 }), (all) => {
    expect(parseMessage(blocks, shortBlocks(all))).not.toBeNull();
  });
  await fc.assert(law, { numRuns: 30 });
});

it('the limit is for all blocks together, and keeps the first lines', () => {
  const half: RunBlock = { kind: 'text', lines: Array(LINES_MAX / 2).fill('a') };
  const long = [{ ...step, details: ['b'], remarks: [] }, half, half];
  expect(parseMessage(blocks, long)).toBeNull();
  expect(plainText(shortBlocks(long))).toEqual(plainText(long).slice(0, LINES_MAX));
});
