/** Lays out the parts of a question for a terminal. */
import { wrapWords } from '../../base/text/wrap.ts';
import {
  type DrawnLog,
  indexesOf,
  type SheetLine,
  type SheetPart,
  type StoryStep,
} from '../../grade/questions/sheet.ts';
import type { Painter } from '../../run/report/terminal.ts';

export interface SheetLayout {
  readonly columns: number;
  readonly paint: Painter;
}

const INDENT = '    ';
const SIGNS = { kept: ' ', removed: '-', added: '+' } as const;

/** Returns the lines of some parts, with an empty line before each. */
export function formatParts(parts: readonly SheetPart[], layout: SheetLayout): readonly string[] {
  return parts.flatMap((part) => ['', ...formatPart(part, layout)]);
}

function formatPart(part: SheetPart, layout: SheetLayout): readonly string[] {
  const { columns, paint } = layout;
  switch (part.kind) {
    case 'text':
      return formatSentences(part.text, columns);
    case 'point':
      return formatSentences(part.text, columns).map((line) => paint('bold', line));
    case 'fields':
      return [...formatSentences(part.title, columns), ...part.fields.map((one) => INDENT + one)];
    case 'code':
      return [INDENT + part.place, ...formatCode(part.lines, paint)];
    case 'logs':
      return formatLogs(part.logs);
    case 'story':
      return part.steps.flatMap((step, at) => formatStep(step, at + 1, layout));
  }
}

/**
 * Breaks a text into lines. Code in backticks stays on one line.
 *
 * @param indent - The start of the first line. With one, the other lines are indented too.
 */
export function formatSentences(text: string, columns: number, indent = ''): readonly string[] {
  const words = text.match(/(?:`[^`]*`|\S)+/g) ?? [];
  return wrapWords(words, { columns, indent, hanging: indent === '' ? '' : INDENT });
}

function formatCode(lines: readonly SheetLine[], paint: Painter): readonly string[] {
  const width = Math.max(...lines.map(({ number }) => `${number}`.length));
  return lines.map(({ number, text, change }) => {
    const line = `${INDENT}${`${number}`.padStart(width)} ${SIGNS[change]} ${text}`;
    return change === 'kept' ? line : paint(change === 'removed' ? 'red' : 'green', line);
  });
}

function formatStep(
  { text, contrast }: StoryStep,
  number: number,
  { columns, paint }: SheetLayout,
): readonly string[] {
  const lines = formatSentences(text, columns, `${number}.`.padStart(INDENT.length - 1));
  if (contrast === undefined) return lines;
  const changed = formatSentences(`Changed code: ${contrast.changed}`, columns, INDENT);
  const original = formatSentences(`Unchanged code: ${contrast.original}`, columns, INDENT);
  return [...lines, ...changed.map((line) => paint('red', line)), ...original];
}

/** A table with a row for each log, and a column for each index. */
function formatLogs(logs: readonly DrawnLog[]): readonly string[] {
  const indexes = indexesOf(logs);
  const rows = [
    ['index', ...indexes.map(String)],
    ...logs.map((log) => [log.label, ...indexes.map((index) => formatCell(log, index))]),
  ];
  const widthOf = (column: number): number =>
    Math.max(...rows.map((row) => row[column]?.length ?? 0));
  return rows.map((row) =>
    (INDENT + row.map((cell, column) => cell.padEnd(widthOf(column))).join('   ')).trimEnd(),
  );
}

function formatCell({ snapshot, entries }: DrawnLog, index: number): string {
  if (snapshot !== null && index < snapshot.index) return '…';
  if (snapshot?.index === index) return `snapshot, term ${snapshot.term}`;
  const entry = entries.find((one) => one.index === index);
  if (entry === undefined) return '';
  return entry.command === '' ? `term ${entry.term}` : `term ${entry.term}: ${entry.command}`;
}
