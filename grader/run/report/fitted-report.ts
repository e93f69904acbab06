/**
 * Fits the report of a failure into a terminal of any size.
 *
 * Each line of the report is folded into rows. The rows of the terminal then go to the lines in the order of their
 * importance: first to the headline, the place to look and the faulty step, and last to the other steps and the
 * closing.
 */

import { sum } from '../../base/sum.ts';
import { firstRows, folded, type TerminalSize, widthOf } from '../../base/text/columns.ts';
import { plainly } from '../../base/text/visible.ts';
import { FAULTY_MARK, linesOf, MARGIN, type ReportLine } from './block-lines.ts';
import { isFaultyStep, type ReportBlock, sentence } from './blocks.ts';
import { BLANK_LINE, type FailureDetails, reportParts } from './failure-text.ts';
import { failureHeading, type Painter } from './terminal.ts';

/** A line of the report, broken into rows. */
interface FoldedLine extends ReportLine {
  readonly rows: readonly string[];
  readonly block: ReportBlock;
}

/** Lines that are shown together or not at all, such as a step with its details. */
type LineGroup = readonly FoldedLine[];

interface FoldedReport {
  readonly heading: readonly FoldedLine[];
  readonly lead: readonly FoldedLine[];
  readonly steps: readonly LineGroup[];
  /** The faulty one of `steps`; empty if there is none. */
  readonly faulty: LineGroup;
  readonly closing: readonly LineGroup[];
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
    if (keepsCommands && rows.length > 0 && line.style === 'command') return [line.text];
    if (line === heading[0] || line === faulty[0]) return rows.map((row) => paint('bold', row));
    if (line.style === 'skipped') return rows.map((row) => paint('dim', row));
    return line === lead[0] ? rows.map((row) => paint('red', row)) : rows;
  });
}

function foldReport(failed: FailureDetails, columns: number): FoldedReport {
  const fold = (block: ReportBlock): FoldedLine[] => foldBlock(block, columns);
  const parts = reportParts(failed);
  const stepBlocks = parts.steps.length === 0 ? [] : [BLANK_LINE, ...parts.steps, BLANK_LINE];
  // A step stays whole. A table or a list can lose single lines.
  const steps = stepBlocks.flatMap((block) =>
    block.kind === 'step' ? [fold(block)] : fold(block).map((line) => [line]),
  );
  return {
    heading: fold(sentence(failureHeading(failed))),
    lead: parts.lead.flatMap(fold),
    steps,
    faulty: steps.flat().filter(({ block }) => isFaultyStep(block)),
    closing: groupUnderSentences(parts.closing.flatMap(fold)),
  };
}

function foldBlock(block: ReportBlock, columns: number): FoldedLine[] {
  return linesOf(block).map((line, at) => {
    const text = plainly(line.text);
    if (widthOf(text) <= columns) return { ...line, text, rows: [text], block };
    const hasMark = at === 0 && isFaultyStep(block);
    return { ...line, text, rows: (hasMark ? foldMarked : folded)(text, columns), block };
  });
}

/** Folds the first line of the faulty step as if it had the margin in place of its mark. */
function foldMarked(text: string, columns: number): readonly string[] {
  const [first = '', ...rest] = folded(MARGIN + text.slice(FAULTY_MARK.length), columns);
  // A very narrow terminal has no room for a margin.
  return [first.replace(/^ {2}/, FAULTY_MARK), ...rest];
}

/** Groups each sentence with the lines under it, such as a command. An empty line stands alone. */
function groupUnderSentences(lines: readonly FoldedLine[]): readonly LineGroup[] {
  const groups: FoldedLine[][] = [];
  for (const line of lines) {
    const last = groups.at(-1);
    if (last !== undefined && line.style !== 'prose' && line.text !== '') last.push(line);
    else groups.push([line]);
  }
  return groups;
}

/** Puts the lines of a report in the order of their importance. */
function rankLines({ heading, lead, steps, faulty, closing }: FoldedReport): RowClaims {
  // The headline is not always the first line: the report of "no progress" begins with the cause.
  const keyLines = lead.filter(({ block }) => block.kind === 'sentence' && block.role);
  const essential = [...lead.slice(0, 1), ...faulty.slice(0, 1), ...keyLines];
  // Of the quoted lines of code, the first matters most, and then its values.
  const quoted = lead.filter(({ block }) => block.kind === 'quote');
  const laterQuotes = quoted.filter(({ block }) => block !== quoted[0]?.block);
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

/** The lines of a report, in the order in which they get rows. */
interface RowClaims {
  /** Each gets its first row. */
  readonly firstRowOnly: readonly FoldedLine[];
  /** Each gets as many of its rows as are left. */
  readonly asFarAsFits: readonly FoldedLine[];
  /** Each group gets all its rows, or none. */
  readonly allOrNothing: readonly LineGroup[];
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
