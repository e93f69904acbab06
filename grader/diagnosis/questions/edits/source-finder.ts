/**
 * Finds the text that the student wrote for a node of the compiled script.
 *
 * A source map has only the start of a node. From there, the tokens of the script are compared with those of the file.
 * They may differ in brackets, separators, `!` and `as Name`. After any other difference, the node counts as not found.
 */
import { type AnyNode, type Token, tokTypes } from 'acorn';
import type { ParsedBundle } from '../../program.ts';
import { type SourceToken, sourceTokenOf, TokenizedFile } from './tokenized-file.ts';

/** A stretch of a file, by the positions of its first and last token. */
export interface TokenRange {
  readonly file: TokenizedFile;
  readonly first: number;
  readonly last: number;
}

/** A compiler adds and removes these as it likes. */
const LAYOUT = new Set(['(', ')', ',', ';']);

export class SourceFinder {
  readonly #parsed: ParsedBundle;
  readonly #scriptTokens: readonly Token[];
  readonly #files = new Map<string, TokenizedFile>();

  constructor(parsed: ParsedBundle, scriptTokens: readonly Token[]) {
    this.#parsed = parsed;
    this.#scriptTokens = scriptTokens;
  }

  /** Returns the tokens of a node, without brackets around it and without a final `;`; `null` if it is not found. */
  find(node: AnyNode): TokenRange | null {
    const place = this.#parsed.placeAfterBrackets(node);
    const source = place && this.#parsed.sources?.[place.file];
    if (!place || !source) return null;
    const file = this.#files.get(place.file) ?? new TokenizedFile(source);
    this.#files.set(place.file, file);
    const offset = file.startOf(place.line) + place.column;
    const first = file.tokens.findIndex(({ start }) => start === offset);
    const last = first < 0 ? null : endOfMatch(this.#wordsOf(node), file.tokens, first);
    return last === null ? null : withBalancedBrackets({ file, first, last });
  }

  /** The tokens of a node as the student would have written them, without layout. */
  #wordsOf({ start, end }: AnyNode): readonly string[] {
    const parsed = this.#parsed;
    const words: string[] = [];
    for (const token of this.#scriptTokens.filter((one) => start <= one.start && one.end <= end)) {
      const { text } = sourceTokenOf(token, parsed.script);
      const word =
        token.type === tokTypes.name ? parsed.nameOf({ ...token, type: 'Identifier' }) : text;
      // The compiler writes `undefined` as `void 0`, and `{ log }` as `{ log: log2 }` if it has renamed the variable.
      if (words.at(-1) === 'void' && word === 'num 0') words.splice(-1, 1, 'undefined');
      else if (words.at(-1) === ':' && words.at(-2) === word) words.pop();
      else if (!LAYOUT.has(word)) words.push(word);
    }
    return words;
  }
}

/** Returns the position of the last token that belongs to the words; `null` if the tokens differ from them. */
function endOfMatch(
  words: readonly string[],
  tokens: readonly SourceToken[],
  first: number,
): number | null {
  const textAt = (position: number): string => tokens[position]?.text ?? '';
  /** The number of tokens at a position that the script lacks. */
  const extraAt = (position: number): number => {
    if (textAt(position) === '!') return 1;
    const repeatsKey = textAt(position) === ':' && textAt(position + 1) === textAt(position - 1);
    return textAt(position) === 'as' || repeatsKey ? 2 : 0;
  };
  let at = first;
  for (const word of words) {
    while (textAt(at) !== word) {
      const skipped = LAYOUT.has(textAt(at)) ? 1 : extraAt(at);
      if (skipped === 0) return null;
      at += skipped;
    }
    at += 1;
  }
  return at - 1;
}

/** Widens a range to the brackets that its own brackets need, as in `(a ?? b) - f(c)`, and to a final `!`. */
function withBalancedBrackets({ file, first, last }: TokenRange): TokenRange | null {
  const textAt = (position: number): string => file.tokens[position]?.text ?? '';
  let [start, end, open] = [first, last, 0];
  for (let at = first; at <= last; at++) {
    if (textAt(at) === '(') open += 1;
    if (textAt(at) !== ')') continue;
    if (open > 0) open -= 1;
    else if (textAt(start - 1) === '(') start -= 1;
    else return null;
  }
  // The script's last word can be followed by calls without arguments, whose brackets are layout.
  for (;;) {
    const next = textAt(end + 1);
    if (next === '(') open += 1;
    else if (next === ')' && open > 0) open -= 1;
    else if (next !== '!' && !(next === ',' && open > 0)) break;
    end += 1;
  }
  return open === 0 ? { file, first: start, last: end } : null;
}
