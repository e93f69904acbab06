/**
 * Cuts the texts of a worker's report down to the limits that the grader accepts (`report-schemas.ts`). The submission
 * controls how many lines there are, and how long they are.
 */
import { shortened, TEXT_MAX } from '../base/text/shortened.ts';
import { countLines, mapTexts, type RunBlock } from '../run/report/blocks.ts';
import type { CodeReport } from '../run/report/failure-text.ts';

/** The maximum number of lines in a description, with room for the printed lines of 40 events. The rest is cut. */
export const LINES_MAX = 3_000;

/** Limits the number and length of lines. */
export function shortLines(lines: readonly string[]): readonly string[] {
  return lines.slice(0, LINES_MAX).map((line) => shortened(line));
}

/** The limits of a table. Its cells are padded to equal widths, so a row must fit into one line together. */
export const TABLE_MAX = { columns: 8, cell: TEXT_MAX / 8 } as const;

/** Limits blocks to {@link LINES_MAX} lines in all, and limits the length of each. */
export function shortBlocks(blocks: readonly RunBlock[]): readonly RunBlock[] {
  const kept: RunBlock[] = [];
  let room = LINES_MAX;
  for (const block of blocks) {
    if (room === 0) break;
    const first = firstLines(block, room);
    const most = block.kind === 'table' ? TABLE_MAX.cell : TEXT_MAX;
    kept.push(mapTexts(first, (text) => shortened(text, most)));
    room -= countLines(first);
  }
  return kept;
}

function firstLines(block: RunBlock, count: number): RunBlock {
  if (block.kind === 'text') return { ...block, lines: block.lines.slice(0, count) };
  if (block.kind === 'table') return { ...block, rows: block.rows.slice(0, count) };
  if (block.kind !== 'step') return block;
  const details = block.details.slice(0, count - 1);
  return { ...block, details, remarks: block.remarks.slice(0, count - 1 - details.length) };
}

/** Limits the length of a report's sentences about the student's code, like {@link shortLines}. */
export function shortCode({ code, focus }: CodeReport): CodeReport {
  const short = focus && {
    ...focus,
    cause: shortened(focus.cause),
    place: shortened(focus.place),
    where: focus.where && shortened(focus.where),
  };
  return { code: shortLines(code), focus: short };
}
