/** Renders blocks as plain text, for files, pipes and course platforms. */
import { wrapWords } from '../../base/text/wrap.ts';
import { headOf, INDENT, linesOf, MARGIN, markOf, type ReportLine, styled } from './block-lines.ts';
import type { ReportBlock } from './blocks.ts';

const COLUMNS_MAX = 100;
/** With its indents, a remark is as wide as a step. */
const REMARK_COLUMNS = 88;
const HANGING = INDENT + INDENT;

/** Returns the lines of blocks. A sentence stays one line, because a platform wraps it by itself. */
export function plainText(blocks: readonly ReportBlock[]): string[] {
  return blocks.flatMap(plainLines).map(({ text }) => text);
}

export function plainLines(block: ReportBlock): readonly ReportLine[] {
  switch (block.kind) {
    case 'step': {
      const remarks = block.remarks.map((line) => INDENT + line);
      return withMargin([...wrap([headOf(block), ...block.details]), ...remarks], markOf(block));
    }
    case 'facts':
      return withMargin(wrap([block.text]));
    case 'remark': {
      const lines = wrapWords(block.text.split(/\s+/), { columns: REMARK_COLUMNS });
      return withMargin(lines.map((line, at) => (at === 0 ? line : HANGING + line)));
    }
    default:
      return linesOf(block);
  }
}

function withMargin(lines: readonly string[], first = MARGIN): ReportLine[] {
  const texts = lines.map((line, at) => (at === 0 ? first : MARGIN) + line);
  return styled('fixed', texts);
}

/** Joins short texts into lines. */
export function joinShort(texts: readonly string[]): string[] {
  const lines: string[] = [];
  for (const text of texts) {
    const last = lines.at(-1);
    const joined = `${last}; ${text}`;
    if (last !== undefined && INDENT.length + joined.length <= COLUMNS_MAX) {
      lines[lines.length - 1] = joined;
    } else {
      lines.push(text);
    }
  }
  return lines;
}

/**
 * Indents all lines but the first. Breaks long lines, if possible after a comma or a semicolon, and indents the rest
 * twice.
 */
export function wrap(texts: readonly string[]): string[] {
  return texts.flatMap((text, place) =>
    wrapWords(piecesOf(text), {
      columns: COLUMNS_MAX,
      indent: place === 0 ? '' : INDENT,
      hanging: HANGING,
    }),
  );
}

/** Splits a text where a line may end: after each comma and semicolon, and within a long piece at each space. */
function piecesOf(text: string): string[] {
  return text
    .split(/(?<=[,;]) /)
    .flatMap((piece) => (piece.length > COLUMNS_MAX / 2 ? piece.split(' ') : [piece]));
}
