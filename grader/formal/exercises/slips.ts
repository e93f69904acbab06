/**
 * Finds the usual syntax errors of newcomers to TLA+, such as `&&` for `/\`, or a bracket that is never closed. The
 * parser often points only to the start of the definition, so this file searches the text for the real slip.
 */
import type { Complaint, Place } from '../tla/error.ts';
import { blanked } from '../tla/syntax/source.ts';

export const MODULE_FILE = 'Specify.tla';

export function placeAt(text: string, offset: number): Place {
  const lines = text.slice(0, offset).split('\n');
  return { file: MODULE_FILE, line: lines.length, column: (lines.at(-1)?.length ?? 0) + 1 };
}

/**
 * Replaces the comments of a module with white space, so that all other text keeps its place. If a comment never ends,
 * `code` stops at its start, and `unclosed` is the error for it.
 */
export function blankComments(text: string): { code: string; unclosed: Complaint | null } {
  // Matches a string, a line comment, or the start of a block comment. A string may contain comment marks.
  const marks = /"(?:[^"\\\n]|\\.)*"?|\\\*[^\n]*|\(\*/g;
  let code = '';
  let done = 0; // The offset up to which `text` has been copied to `code`.
  for (let mark = marks.exec(text); mark !== null; mark = marks.exec(text)) {
    if (mark[0].startsWith('"')) continue;
    const end = mark[0] === '(*' ? endOfComment(text, mark.index) : marks.lastIndex;
    code += text.slice(done, mark.index);
    if (end === null) {
      const message = 'syntax error: this comment never ends; close it with *)';
      return { code, unclosed: { at: placeAt(text, mark.index), message, kind: 'syntax' } };
    }
    code += blanked(text.slice(mark.index, end));
    done = end;
    marks.lastIndex = end;
  }
  return { code: code + text.slice(done), unclosed: null };
}

/** The offset after the block comment that begins at `start`; `null` if it never ends. Block comments nest. */
function endOfComment(text: string, start: number): number | null {
  const marks = /\(\*|\*\)/g;
  marks.lastIndex = start;
  let depth = 0;
  for (let mark = marks.exec(text); mark !== null; mark = marks.exec(text)) {
    depth += mark[0] === '(*' ? 1 : -1;
    if (depth === 0) return marks.lastIndex;
  }
  return null;
}

/** Habits from other languages, each with the TLA+ for it. The first pattern that matches is reported. */
const HABITS: readonly (readonly [RegExp, string])[] = [
  // `Name(a) = …`: a single `=` right after the head
  [/=(?!=)(?<=^\s*\w+(?:\([\w, ]*\))? *=)/, 'a definition needs ==, with two signs'],
  // `a != b`, `a !== b` or `a <> b`
  [/!==?|(?<=[\w)\]] *)<>/, 'write # for "not equal"'],
  [/===/, 'write = to compare'],
  [/&&|\b(?:and|AND)\b/, 'write /\\ for "and"'],
  [/\|\||\b(?:or|OR)\b/, 'write \\/ for "or"'],
  // `not a` or `!a`, but not `!` after EXCEPT or in `Module!Name`
  [/\b(?:not|NOT)\b|!(?=[\w(])(?<!EXCEPT.*|\w!)/, 'write ~ for "not"'],
  [/\b(?:if|then|else|let|choose|except)\b/, 'keywords are in capital letters'],
  // `\A i in S`
  [/\\[AE] [\w, ]+ in\b/, 'write \\in for "is in"'],
  // `i in S`, unless a LET comes before it
  [/\bin\b(?<!\\in)(?<!\bLET\b.*)/s, 'write \\in for "is in"'],
  // `a ? b : c`, but not `??`
  [/(?<!\?)\?(?!\?).*:/s, 'write IF, THEN and ELSE for ? and :'],
  [/\breturn\b/, 'a formula is its value, and needs no return'],
  // `//` or `/*`
  [/\/\/|\/\*/, 'a comment starts with \\*'],
  [/;\s*$/m, 'a formula does not end with a semicolon'],
  [/[“”]/, 'a string needs straight quotes'],
  // `'leader'`, but not the primes in `x'`
  [/(?<![\w)\]])'\w+'/, 'a string needs double quotes'],
  // `[s EXCEPT role = …]`
  [/(?<=\bEXCEPT\s+)[\w.[]/, 'write ! before the field or key, as in !.role or ![i]'],
  // `|S|`
  [/\|\w+\|/, 'write Cardinality(set) or Len(sequence)'],
  // `{i \in S | …}`, but not `|->`
  [/(?<=\\in\b.*)\|(?!->)/, 'write : for "such that"'],
  // A second `==`, unless a LET comes before it
  [/==(?<===.*==)(?<!\bLET\b.*)/s, 'write = to compare; == only defines'],
  // An operator, comma or keyword at the very end of the text
  [/(?:\/\\|\\\/|=>|==?|[-+<#,]|\b(?:THEN|ELSE|IN))(?=\s*$)(?<!<<)/, 'a formula must follow here'],
];

/** Each opening bracket or keyword, with the one that must follow it. `THEN` both closes and opens. */
const CLOSERS: Readonly<Record<string, string>> = {
  '(': ')',
  '[': ']',
  '{': '}',
  '<<': '>>',
  IF: 'THEN',
  THEN: 'ELSE',
  LET: 'IN',
};

/**
 * Chooses the most helpful error for a stretch of code that the parser has refused: a habit from another language, an
 * unbalanced bracket, or else the parser's own complaint.
 */
export function slipIn(
  code: string,
  { from, to }: { readonly from: number; readonly to: number },
  fromParser: Complaint | undefined,
): Complaint {
  if (fromParser !== undefined && fromParser.kind !== 'syntax') {
    return withAlignment(fromParser, code);
  }
  // Hide the strings, because they may contain anything.
  const text = code.slice(from, to).replace(/"[^"\n]*"/g, (string) => '_'.repeat(string.length));
  const slip = habitIn(text) ?? unbalancedIn(text);
  if (slip !== null) {
    return {
      at: placeAt(code, from + slip.offset),
      message: `syntax error: ${slip.message}`,
      kind: 'syntax',
    };
  }
  const [first, last] = [placeAt(code, from), placeAt(code, from + text.trimEnd().length)];
  const isInside =
    fromParser !== undefined && first.line <= fromParser.at.line && fromParser.at.line <= last.line;
  return isInside
    ? fromParser
    : { at: first, message: 'syntax error in this definition', kind: 'syntax' };
}

const INDENT_BEFORE_BULLET = /^\s*(?=\/\\|\\\/|[∧∨])/;

/**
 * Adds advice to a complaint about a `/\` or `\/` at the start of a line. TLA+ reads it as the bullet of a list only if
 * it is aligned with the other bullets.
 */
function withAlignment({ at, message }: Complaint, code: string): Complaint {
  const indent = INDENT_BEFORE_BULLET.exec(code.split('\n')[at.line - 1] ?? '')?.[0];
  const pointsAtBullet = indent?.length === at.column - 1;
  if (!pointsAtBullet) return { at, message };
  const advice = 'if this is an item of a list, align it with the others, with spaces and no tabs';
  return { at, message: `${message}; ${advice}` };
}

interface Slip {
  readonly offset: number;
  readonly message: string;
}

function habitIn(text: string): Slip | null {
  const short = text.trimEnd();
  for (const [pattern, message] of HABITS) {
    const offset = short.search(pattern);
    if (offset >= 0) return { offset, message };
  }
  return null;
}

/** Matches each key and each value of `CLOSERS`. */
const PAIRED_MARK = /[()[\]{}]|<<|>>|\b(?:IF|THEN|ELSE|LET|IN)\b/g;

/** Finds the first bracket or keyword that lacks its partner. */
function unbalancedIn(text: string): Slip | null {
  const open: RegExpExecArray[] = [];
  const unclosed = ({ 0: mark, index }: RegExpExecArray): Slip => {
    return { offset: index, message: `this ${mark} has no ${CLOSERS[mark]}` };
  };
  for (const found of text.matchAll(PAIRED_MARK)) {
    const [mark] = found;
    if (Object.values(CLOSERS).includes(mark)) {
      const last = open.pop();
      if (last === undefined)
        return { offset: found.index, message: `this ${mark} is one too many` };
      if (CLOSERS[last[0]] !== mark) return unclosed(last);
    }
    if (mark in CLOSERS) open.push(found);
  }
  const last = open.pop();
  return last === undefined ? null : unclosed(last);
}
