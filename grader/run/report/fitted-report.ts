/** The report of a failure for a terminal of any size. The headline, the place to look and the faulty step are cut last. */

import { firstRows, folded, type TerminalSize, widthOf } from './columns.ts';
import { type FailureDetails, headlineOf, reportParts } from './failure-text.ts';
import { FAULTY_MARK } from './key-steps.ts';
import { isSkippedRow } from './listing.ts';
import { isQuotedRow } from './quoted-lines.ts';
import { unwrapped } from './story.ts';
import type { Painter } from './terminal.ts';
import { plainly } from './visible.ts';

/** A line of the report, broken into rows. */
interface FoldedLine {
  readonly text: string;
  readonly rows: readonly string[];
}

/**
 * Returns as much of a report as fits. With `Infinity` rows, that is the whole report.
 *
 * @param options - `keepsCommands` leaves it to the terminal to break a command, so that it can be copied.
 */
export function fittedReport(
  failed: FailureDetails,
  size: TerminalSize,
  paint: Painter,
  { keepsCommands = false } = {},
): readonly string[] {
  const fold = (lines: readonly string[]): readonly FoldedLine[] =>
    lines.map(plainly).map((text) => ({
      text,
      rows: widthOf(text) <= size.columns ? [text] : foldLine(text, size.columns),
    }));
  const { id, name, title } = failed.scenario;
  const parts = reportParts(failed);
  const heading = fold([`${id} ${name}: ${title}`]);
  const lead = fold(parts.lead);
  const steps = groupByIndent(unwrapped(parts.steps)).map(fold);
  const closing = groupByIndent(parts.closing, '  ').map(fold);
  const faulty = steps.find(([head]) => head?.text.startsWith(FAULTY_MARK)) ?? [];
  const quoted = lead.filter(({ text }) => isQuotedRow(text));
  const second = quoted.findIndex(({ text }, at) => at > 0 && /^ +\d/.test(text));
  const laterQuotes = second < 0 ? [] : quoted.slice(second);
  // After "no progress", the cause comes first and the headline last.
  const needed = [failed.focus?.place, headlineOf(failed.run)];
  const core = [
    ...lead.slice(0, 1),
    ...faulty.slice(0, 1),
    ...lead.filter((_, at) => needed.includes(parts.lead[at])),
  ];
  const gaps = steps.filter(([head]) => head?.text === '');
  const told = steps.filter((step) => !gaps.includes(step));
  const granted = shareRows(size.rows, {
    begun: [...core, ...heading, ...quoted.slice(0, 1)],
    cut: [
      ...core,
      ...lead.filter((line) => !laterQuotes.includes(line)),
      ...faulty,
      ...heading,
      ...laterQuotes,
    ],
    whole: [...(faulty.length > 0 ? told.toReversed() : told), ...closing, ...gaps],
  });
  const lastShown = faulty.findLast((line) => granted.get(line));
  return [heading, lead, ...steps, ...closing].flat().flatMap((line) => {
    // An ellipsis also stands for the rest of the faulty step.
    const rest = line === lastShown && line !== faulty.at(-1) ? [''] : [];
    const rows = firstRows([...line.rows, ...rest], { ...size, rows: granted.get(line) ?? 0 });
    if (keepsCommands && rows.length > 0 && line.text.startsWith('  npx ')) return [line.text];
    if (line === heading[0] || line === faulty[0]) return rows.map((row) => paint('bold', row));
    if (isSkippedRow(line.text)) return rows.map((row) => paint('dim', row));
    return line === lead[0] ? rows.map((row) => paint('red', row)) : rows;
  });
}

/** The faulty step breaks like the other steps, although its mark takes the place of their indent. */
function foldLine(text: string, columns: number): readonly string[] {
  if (!text.startsWith(FAULTY_MARK)) return folded(text, columns);
  const [first = '', ...rest] = folded(text.replace(FAULTY_MARK, '  '), columns);
  return [first.replace(/^ {2}/, FAULTY_MARK), ...rest];
}

/** Groups each line with the lines under it, which have at least this indent. */
function groupByIndent(lines: readonly string[], indent = '    '): readonly (readonly string[])[] {
  const groups: string[][] = [];
  for (const line of lines) {
    const last = groups.at(-1);
    if (last !== undefined && line.startsWith(indent)) last.push(line);
    else groups.push([line]);
  }
  return groups;
}

/** The lines of a report, in the order in which they get rows. */
interface RowClaims {
  /** Each gets its first row. */
  readonly begun: readonly FoldedLine[];
  /** Each gets as many of its rows as are left. */
  readonly cut: readonly FoldedLine[];
  /** Each group gets all its rows, or none. */
  readonly whole: readonly (readonly FoldedLine[])[];
}

function shareRows(rows: number, { begun, cut, whole }: RowClaims): Map<FoldedLine, number> {
  const granted = new Map<FoldedLine, number>();
  let left = rows;
  const missing = (line: FoldedLine): number => line.rows.length - (granted.get(line) ?? 0);
  const grant = (line: FoldedLine, most = Infinity): void => {
    const more = Math.min(missing(line), most, left);
    granted.set(line, (granted.get(line) ?? 0) + more);
    left -= more;
  };
  for (const line of begun) grant(line, 1);
  for (const line of cut) grant(line);
  for (const group of whole) {
    if (group.reduce((sum, line) => sum + missing(line), 0) > left) continue;
    for (const line of group) grant(line);
  }
  return granted;
}
