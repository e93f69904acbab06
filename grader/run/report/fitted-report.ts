/**
 * Fits the report of a failure into a terminal of any size.
 *
 * Each line of the report is folded into rows. The rows of the terminal then go to the lines in the order of their
 * importance: first to the headline, the place to look and the faulty step, and last to the other steps and the
 * closing.
 */

import { sum } from '../../base/sum.ts';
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

/** The folded lines of a report, by part. A step or an item of the closing is a line with those under it. */
interface FoldedReport {
  readonly heading: readonly FoldedLine[];
  readonly lead: readonly FoldedLine[];
  /** The lines of `lead` with the headline and with the place to look. */
  readonly keyLines: readonly FoldedLine[];
  readonly steps: readonly (readonly FoldedLine[])[];
  /** The faulty one of `steps`; empty if there is none. */
  readonly faulty: readonly FoldedLine[];
  readonly closing: readonly (readonly FoldedLine[])[];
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
  const report = foldReport(failed, size.columns);
  const { heading, lead, steps, faulty, closing } = report;
  const granted = shareRows(size.rows, rankLines(report));
  const lastShown = faulty.findLast((line) => granted.get(line));
  return [heading, lead, ...steps, ...closing].flat().flatMap((line) => {
    // If later lines of the faulty step are left out, an extra row makes `firstRows` end this line with an ellipsis.
    const extraRow = line === lastShown && line !== faulty.at(-1) ? [''] : [];
    const rows = firstRows([...line.rows, ...extraRow], { ...size, rows: granted.get(line) ?? 0 });
    if (keepsCommands && rows.length > 0 && line.text.startsWith('  npx ')) return [line.text];
    if (line === heading[0] || line === faulty[0]) return rows.map((row) => paint('bold', row));
    if (isSkippedRow(line.text)) return rows.map((row) => paint('dim', row));
    return line === lead[0] ? rows.map((row) => paint('red', row)) : rows;
  });
}

function foldReport(failed: FailureDetails, columns: number): FoldedReport {
  const fold = (lines: readonly string[]): readonly FoldedLine[] =>
    lines.map(plainly).map((text) => ({
      text,
      rows: widthOf(text) <= columns ? [text] : foldLine(text, columns),
    }));
  const { id, name, title } = failed.scenario;
  const parts = reportParts(failed);
  const heading = fold([`${id} ${name}: ${title}`]);
  const lead = fold(parts.lead);
  // The headline is not always the first line: the report of "no progress" begins with the cause.
  const keyTexts = [failed.focus?.place, headlineOf(failed.run)];
  const keyLines = lead.filter((_, at) => keyTexts.includes(parts.lead[at]));
  const steps = groupByIndent(unwrapped(parts.steps)).map(fold);
  const faulty = steps.find(([head]) => head?.text.startsWith(FAULTY_MARK)) ?? [];
  const closing = groupByIndent(parts.closing, '  ').map(fold);
  return { heading, lead, keyLines, steps, faulty, closing };
}

/** Puts the lines of a report in the order of their importance. */
function rankLines({ heading, lead, keyLines, steps, faulty, closing }: FoldedReport): RowClaims {
  const essential = [...lead.slice(0, 1), ...faulty.slice(0, 1), ...keyLines];
  // Of the quoted lines of code, the first matters most. Each begins with its line number, and its values follow.
  const quoted = lead.filter(({ text }) => isQuotedRow(text));
  const secondQuote = quoted.findIndex(({ text }, at) => at > 0 && /^ +\d/.test(text));
  const laterQuotes = secondQuote < 0 ? [] : quoted.slice(secondQuote);
  const blankLines = steps.filter(([head]) => head?.text === '');
  const stepTexts = steps.filter((step) => !blankLines.includes(step));
  // If there is a faulty step, the late steps matter more than the early ones.
  const stepsByImportance = faulty.length > 0 ? stepTexts.toReversed() : stepTexts;
  return {
    firstRowOnly: [...essential, ...heading, ...quoted.slice(0, 1)],
    asFarAsFits: [
      ...essential,
      ...lead.filter((line) => !laterQuotes.includes(line)),
      ...faulty,
      ...heading,
      ...laterQuotes,
    ],
    allOrNothing: [...stepsByImportance, ...closing, ...blankLines],
  };
}

/** Folds a line. The faulty step begins with a mark in place of its indent, and is folded as if it had the indent. */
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
  readonly firstRowOnly: readonly FoldedLine[];
  /** Each gets as many of its rows as are left. */
  readonly asFarAsFits: readonly FoldedLine[];
  /** Each group gets all its rows, or none. */
  readonly allOrNothing: readonly (readonly FoldedLine[])[];
}

/** Hands out the rows of the terminal. Returns the number of rows that each line gets. */
function shareRows(
  rows: number,
  { firstRowOnly, asFarAsFits, allOrNothing }: RowClaims,
): Map<FoldedLine, number> {
  const granted = new Map<FoldedLine, number>();
  let left = rows;
  const missing = (line: FoldedLine): number => line.rows.length - (granted.get(line) ?? 0);
  const grant = (line: FoldedLine, most = Infinity): void => {
    const more = Math.min(missing(line), most, left);
    granted.set(line, (granted.get(line) ?? 0) + more);
    left -= more;
  };
  for (const line of firstRowOnly) grant(line, 1);
  for (const line of asFarAsFits) grant(line);
  for (const group of allOrNothing) {
    if (sum(group.map(missing)) > left) continue;
    for (const line of group) grant(line);
  }
  return granted;
}
