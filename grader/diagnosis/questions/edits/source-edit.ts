/** Turns a cut into an edit of the student's file, which a question shows as a diff. */
import type { AnyNode } from 'acorn';
import type { SheetLine } from '../../../grade/questions/sheet.ts';
import type { Cut } from './cuts.ts';
import type { SourceFinder, TokenRange } from './source-finder.ts';
import { linesOf, type TokenizedFile } from './tokenized-file.ts';

export interface ShownEdit {
  readonly file: string;
  /** The file and the function, such as `election.ts, in becomeLeader`. */
  readonly place: string;
  /** The removed lines, then the lines that replace them. Unchanged lines stand before and after these. */
  readonly diff: readonly SheetLine[];
  /** The edit as the start of a sentence, such as "Without `m.voteGranted`". */
  readonly words: string;
}

/** A text that takes the place of the characters from `start` up to `end`. */
interface TextReplacement {
  readonly file: TokenizedFile;
  readonly start: number;
  readonly end: number;
  readonly text: string;
  readonly words: string;
}

/** A student must see an edit at a glance. */
const REMOVED_LINES_MAX = 4;
const COLUMNS_MAX = 200;
/** The number of unchanged lines on each side of an edit. */
const CONTEXT_LINES = 2;
/** A sentence quotes code up to this length, and calls longer code "this statement" or the like. */
const QUOTE_MAX = 70;

/** Returns `null` if the code of the cut is not found in its file, or is too long to show. */
export function editOf(cut: Cut, finder: SourceFinder): ShownEdit | null {
  const range = finder.find(cut.node);
  const replacement = range && replacementOf(cut, range, finder);
  const diff = replacement && diffOf(replacement);
  const { file } = cut.place;
  const place = cut.within === null ? file : `${file}, in ${cut.within}`;
  return diff && { file, place, diff, words: replacement.words };
}

function replacementOf(cut: Cut, range: TokenRange, finder: SourceFinder): TextReplacement | null {
  const { kind, node, parent } = cut;
  switch (kind) {
    case 'never':
    case 'always': {
      const text = kind === 'never' ? 'false' : 'true';
      const words = `If ${quote(range, 'this condition')} were ${kind} true`;
      return { ...(remainingBranch(cut, finder) ?? { ...stretchOf(range), text }), words };
    }
    case 'statement': {
      const last = textAt(range, range.last + 1) === ';' ? range.last + 1 : range.last;
      const words = `Without ${quote(range, 'this statement')}`;
      return { ...stretchOf({ ...range, last }), text: '', words };
    }
    case 'operand': {
      if (parent.type !== 'LogicalExpression') return null;
      const side = node === parent.left ? 'after' : 'before';
      return deletion(withBrackets(range), parent.operator, side);
    }
    case 'field':
    case 'element':
      return deletion(range, ',', 'after') ?? deletion(range, ',', 'before') ?? onlyElement(range);
    case 'bound': {
      const other =
        parent.type === 'CallExpression' && parent.arguments.find((one) => one !== node);
      const [call, kept] = [finder.find(parent), other && finder.find(other)];
      if (!call || !other || !kept) return null;
      const text = isPrimary(other) ? codeOf(kept) : `(${codeOf(kept)})`;
      return { ...stretchOf(call), text, words: `Without the bound ${quote(range, 'here')}` };
    }
  }
}

/** Replaces `a ? b : c` by the branch that is left; `null` for another condition, or if that would be a long edit. */
function remainingBranch(
  { kind, parent }: Cut,
  finder: SourceFinder,
): Omit<TextReplacement, 'words'> | null {
  if (parent.type !== 'ConditionalExpression') return null;
  const branch = kind === 'always' ? parent.consequent : parent.alternate;
  const [whole, kept] = [finder.find(parent), finder.find(branch)];
  if (whole === null || kept === null) return null;
  const { file, start, end } = stretchOf(whole);
  if (file.lineAt(start) !== file.lineAt(end)) return null;
  // After `=>`, a brace would begin a block.
  const needsBrackets = textAt(kept, kept.first) === '{' || branch.type === 'SequenceExpression';
  return { file, start, end, text: needsBrackets ? `(${codeOf(kept)})` : codeOf(kept) };
}

/** Deletes a range with the separator on one side of it; `null` if there is no such separator. */
function deletion(
  range: TokenRange,
  separator: string,
  side: 'before' | 'after',
): TextReplacement | null {
  const { file, first, last } = range;
  if (textAt(range, side === 'before' ? first - 1 : last + 1) !== separator) return null;
  const { start, end } = stretchOf(range);
  const deleted = { file, text: '', words: `Without ${quote(range, 'this part')}` };
  if (side === 'before') return { ...deleted, start: file.tokens[first - 2]?.end ?? start, end };
  // The spaces after the separator go too, but a line break stays.
  const separatorEnd = file.tokens[last + 1]?.end ?? end;
  const nextStart = file.tokens[last + 2]?.start ?? separatorEnd;
  const isOnOneLine = file.lineAt(separatorEnd) === file.lineAt(nextStart);
  return { ...deleted, start, end: isOnOneLine ? nextStart : separatorEnd };
}

function onlyElement(range: TokenRange): TextReplacement | null {
  const isAlone = textAt(range, range.first - 1) === '[' && textAt(range, range.last + 1) === ']';
  const words = `Without ${quote(range, 'this element')}`;
  return isAlone ? { ...stretchOf(range), text: '', words } : null;
}

function diffOf({ file, start, end, text }: TextReplacement): readonly SheetLine[] | null {
  const [first, last] = [file.lineAt(start), file.lineAt(end)];
  if (last - first >= REMOVED_LINES_MAX) return null;
  const before = file.text.slice(file.startOf(first), start);
  const after = file.text.slice(end, file.startOf(last + 1));
  const existing = (from: number, count: number, change: SheetLine['change']): SheetLine[] =>
    Array.from({ length: count }, (_, nth) => from + nth)
      .filter((number) => number >= 1)
      .map((number) => ({ number, text: file.line(number), change }));
  const added = linesOf(before + text + after).map(
    (line, nth): SheetLine => ({ number: first + nth, text: line.trimEnd(), change: 'added' }),
  );
  const lines = [
    ...existing(first - CONTEXT_LINES, CONTEXT_LINES, 'kept'),
    ...existing(first, last - first + 1, 'removed'),
    ...added,
    ...existing(last + 1, CONTEXT_LINES, 'kept'),
  ].filter((line) => line.text !== '');
  return lines.every((line) => line.text.length <= COLUMNS_MAX) ? unindented(lines) : null;
}

/** Removes the indentation that all lines have. A tab becomes two spaces. */
export function unindented(lines: readonly SheetLine[]): readonly SheetLine[] {
  const spaced = lines.map((line) => ({ ...line, text: line.text.replaceAll('\t', '  ') }));
  const indent = Math.min(...spaced.map(({ text }) => text.length - text.trimStart().length));
  return spaced.map((line) => ({ ...line, text: line.text.slice(indent) }));
}

/** Widens a range to the brackets directly around it. */
function withBrackets(range: TokenRange): TokenRange {
  const { first, last } = range;
  const isEnclosed = textAt(range, first - 1) === '(' && textAt(range, last + 1) === ')';
  return isEnclosed ? withBrackets({ ...range, first: first - 1, last: last + 1 }) : range;
}

/** True for an expression that needs no brackets beside any operator. */
function isPrimary({ type }: AnyNode): boolean {
  return ['Identifier', 'MemberExpression', 'CallExpression', 'Literal'].includes(type);
}

function textAt({ file }: TokenRange, position: number): string | undefined {
  return file.tokens[position]?.text;
}

function stretchOf({
  file,
  first,
  last,
}: TokenRange): Pick<TextReplacement, 'file' | 'start' | 'end'> {
  return { file, start: file.tokens[first]?.start ?? 0, end: file.tokens[last]?.end ?? 0 };
}

/** The code of a range, on one line. */
function codeOf(range: TokenRange): string {
  const { file, start, end } = stretchOf(range);
  const lines = linesOf(file.text.slice(start, end));
  return lines.map((line) => line.trim()).join(' ');
}

function quote(range: TokenRange, otherwise: string): string {
  const code = codeOf(range);
  return code.length <= QUOTE_MAX && !code.includes('`') ? `\`${code}\`` : otherwise;
}
