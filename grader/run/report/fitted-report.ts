/**
 * Fits the report of a failure into a terminal of any size.
 *
 * The report is cut into passages, such as a sentence or a step, and each is folded into rows. A passage belongs to one
 * part of the report. {@link PRIORITIES} says in which order the parts get the rows of the terminal.
 */

import { firstRows, folded, type TerminalSize, widthOf } from '../../base/text/columns.ts';
import { plainly } from '../../base/text/visible.ts';
import { FAULTY_MARK, linesOf, MARGIN, type ReportLine } from './block-lines.ts';
import { isFaultyStep, type ReportBlock, sentence } from './blocks.ts';
import { BLANK_LINE, type FailureDetails, reportParts } from './failure-text.ts';
import { failureHeading, type Painter } from './terminal.ts';

type PassagePart =
  | 'heading'
  /** The first line under the heading, if it says what has failed or where to look. */
  | 'headline'
  /** Any other first line. The report of "no progress" begins with the cause. */
  | 'cause'
  /** A later sentence that says what has failed or where to look. */
  | 'key sentence'
  /** The first line of code that is quoted. Its values belong to `lead`. */
  | 'first quote'
  | 'later quote'
  /** The other lines above the steps. */
  | 'lead'
  | 'faulty step'
  /** A line about the cluster of a run without progress. */
  | 'cluster'
  | 'step'
  | 'blank line'
  | 'closing';

/** A line of the report, broken into rows. */
interface FoldedLine extends ReportLine {
  readonly rows: readonly string[];
}

interface ReportPassage {
  readonly part: PassagePart;
  readonly lines: readonly FoldedLine[];
}

/** The rows that a passage gets in one turn, if that many are left. */
type RowShare = 'one more row' | 'first line' | 'as many as fit' | 'all or none' | 'in order';

/** The turns in which the rows are handed out. In each, the passages of these parts get their share. */
const PRIORITIES: readonly (readonly [RowShare, ...PassagePart[]])[] = [
  // Even a tiny terminal shows the beginning of each essential part.
  ['one more row', 'headline', 'cause'],
  ['one more row', 'faulty step'],
  ['one more row', 'headline', 'key sentence'],
  ['one more row', 'heading'],
  ['one more row', 'first quote'],
  // These parts are then completed. A part that is cut off ends with an ellipsis.
  ['as many as fit', 'headline', 'cause'],
  ['first line', 'faulty step'],
  ['as many as fit', 'key sentence'],
  ['as many as fit', 'lead', 'first quote'],
  ['as many as fit', 'faulty step'],
  ['as many as fit', 'heading'],
  ['as many as fit', 'later quote'],
  // The rest is never cut off.
  ['in order', 'cluster'],
  ['all or none', 'step'],
  ['all or none', 'closing'],
  ['all or none', 'blank line'],
];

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
  const passages = foldReport(failed, size.columns);
  const granted = shareRows(size.rows, passages);
  return passages.flatMap((passage) => {
    const shown = firstRows(rowsOf(passage), { ...size, rows: granted.get(passage) ?? 0 });
    const rest = [...shown];
    return passage.lines.flatMap((line, at) => {
      const rows = rest.splice(0, line.rows.length);
      if (keepsCommands && rows.length > 0 && line.style === 'command') return [line.text];
      const style = styleOf(passage.part, line, at === 0);
      return style === null ? rows : rows.map((row) => paint(style, row));
    });
  });
}

function rowsOf({ lines }: ReportPassage): readonly string[] {
  return lines.flatMap(({ rows }) => rows);
}

function styleOf(
  part: PassagePart,
  line: ReportLine,
  isFirstLine: boolean,
): Parameters<Painter>[0] | null {
  if (isFirstLine && (part === 'heading' || part === 'faulty step')) return 'bold';
  if (line.style === 'skipped') return 'dim';
  return part === 'headline' || part === 'cause' ? 'red' : null;
}

/** Hands out the rows of the terminal. Returns the number of rows that each passage gets. */
function shareRows(
  rows: number,
  passages: readonly ReportPassage[],
): ReadonlyMap<ReportPassage, number> {
  const hasFaultyStep = passages.some(({ part }) => part === 'faulty step');
  const granted = new Map<ReportPassage, number>();
  let left = rows;
  for (const [share, ...parts] of PRIORITIES) {
    const inTurn = passages.filter(({ part }) => parts.includes(part));
    // If there is a faulty step, the late steps matter more than the early ones.
    if (hasFaultyStep && parts.includes('step')) inTurn.reverse();
    for (const passage of inTurn) {
      const before = granted.get(passage) ?? 0;
      const wanted = rowsWanted(passage, share, before) - before;
      if (share === 'all or none' && wanted > left) continue;
      // A row would make no sense without the heading above it.
      if (share === 'in order' && wanted > left) break;
      const more = Math.min(wanted, left);
      granted.set(passage, before + more);
      left -= more;
    }
  }
  return granted;
}

/** Returns the number of rows that a passage should have after a turn. */
function rowsWanted(passage: ReportPassage, share: RowShare, before: number): number {
  const all = rowsOf(passage).length;
  if (share === 'one more row') return Math.min(before + 1, all);
  return share === 'first line' ? (passage.lines[0]?.rows.length ?? 0) : all;
}

/** Returns the passages of a report, from top to bottom. */
function foldReport(failed: FailureDetails, columns: number): readonly ReportPassage[] {
  const { lead, steps, cluster = [], closing } = reportParts(failed);
  const stepBlocks = steps.length === 0 ? [] : [BLANK_LINE, ...steps, BLANK_LINE];
  const closingLines = closing.flatMap((block) => foldBlock(block, columns));
  return [
    { part: 'heading', lines: foldBlock(sentence(failureHeading(failed)), columns) },
    ...foldLead(lead, columns),
    ...stepBlocks.flatMap((block) => foldStep(block, columns, cluster.includes(block))),
    ...groupUnderSentences(closingLines).map((lines) => ({ part: 'closing', lines }) as const),
  ];
}

/** Each line of the lead is a passage of its own. */
function foldLead(lead: readonly ReportBlock[], columns: number): readonly ReportPassage[] {
  const firstQuoteAt = lead.findIndex(({ kind }) => kind === 'quote');
  const partOf = (block: ReportBlock, blockAt: number, lineAt: number): PassagePart => {
    const isKeySentence = block.kind === 'sentence' && block.role !== undefined;
    if (blockAt === 0 && lineAt === 0) return isKeySentence ? 'headline' : 'cause';
    if (isKeySentence) return 'key sentence';
    if (block.kind === 'quote' && blockAt > firstQuoteAt) return 'later quote';
    return blockAt === firstQuoteAt && lineAt === 0 ? 'first quote' : 'lead';
  };
  return lead.flatMap((block, blockAt) =>
    foldBlock(block, columns).map((line, lineAt) => {
      return { part: partOf(block, blockAt, lineAt), lines: [line] };
    }),
  );
}

/** A step is one passage. A table or a list has one for each line, so that it can lose single lines. */
function foldStep(
  block: ReportBlock,
  columns: number,
  isCluster: boolean,
): readonly ReportPassage[] {
  const lines = foldBlock(block, columns);
  if (block.kind === 'step') return [{ part: block.isFaulty ? 'faulty step' : 'step', lines }];
  const part = isCluster ? 'cluster' : 'step';
  return lines.map((line) => ({ part: line.text === '' ? 'blank line' : part, lines: [line] }));
}

function foldBlock(block: ReportBlock, columns: number): FoldedLine[] {
  return linesOf(block).map((line, at) => {
    const text = plainly(line.text);
    if (widthOf(text) <= columns) return { ...line, text, rows: [text] };
    const hasMark = at === 0 && isFaultyStep(block);
    return { ...line, text, rows: (hasMark ? foldMarked : folded)(text, columns) };
  });
}

/** Folds the first line of the faulty step as if it had the margin in place of its mark. */
function foldMarked(text: string, columns: number): readonly string[] {
  const [first = '', ...rest] = folded(MARGIN + text.slice(FAULTY_MARK.length), columns);
  // A very narrow terminal has no room for a margin.
  return [first.replace(/^ {2}/, FAULTY_MARK), ...rest];
}

/** Groups each sentence with the lines under it, such as a command. An empty line stands alone. */
function groupUnderSentences(lines: readonly FoldedLine[]): readonly (readonly FoldedLine[])[] {
  const groups: FoldedLine[][] = [];
  for (const line of lines) {
    const last = groups.at(-1);
    if (last !== undefined && line.style !== 'prose' && line.text !== '') last.push(line);
    else groups.push([line]);
  }
  return groups;
}
