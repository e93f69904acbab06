/** One of a student's files as tokens, and as lines without comments. */
import { type Comment, type Token, tokenizer, tokTypes } from 'acorn';

/** A token in a form in which a source file and its compiled script agree. */
export interface SourceToken {
  /** A literal has its value here, so that `'a'` equals `"a"`, and `1_000` equals `1e3`. */
  readonly text: string;
  readonly start: number;
  readonly end: number;
}

/** The line breaks that JavaScript and its source maps count. */
const LINE_BREAK = /\r\n?|[\n\u2028\u2029]/g;

export class TokenizedFile {
  /** The text, with spaces in place of the comments. A comment could give an answer away. */
  readonly text: string;
  readonly tokens: readonly SourceToken[];
  readonly #lineStarts: readonly number[];

  constructor(source: string) {
    const tokens: SourceToken[] = [];
    const comments: Comment[] = [];
    let end = source.length;
    try {
      // TypeScript has the tokens of JavaScript, and a tokenizer does not mind that they are in other places.
      for (const token of tokenizer(source, { ecmaVersion: 'latest', onComment: comments }))
        tokens.push(sourceTokenOf(token, source));
    } catch (error) {
      if (!(error instanceof SyntaxError)) throw error;
      // The rest is unreadable, for example after a decorator. It is never quoted.
      end = tokens.at(-1)?.end ?? 0;
    }
    this.tokens = tokens;
    this.text = withoutComments(source, comments).slice(0, end);
    const breaks = [...source.matchAll(LINE_BREAK)];
    this.#lineStarts = [0, ...breaks.map(({ index, 0: found }) => index + found.length)];
  }

  /** The offset at which a line begins. Lines count from 1. */
  startOf(line: number): number {
    return this.#lineStarts[line - 1] ?? this.text.length;
  }

  lineAt(offset: number): number {
    return this.#lineStarts.findLastIndex((start) => start <= offset) + 1;
  }

  line(line: number): string {
    return this.text.slice(this.startOf(line), this.startOf(line + 1)).trimEnd();
  }
}

export function linesOf(text: string): readonly string[] {
  return text.split(LINE_BREAK);
}

export function sourceTokenOf(token: Token, text: string): SourceToken {
  const { type, start, end } = token;
  const isLiteral = type === tokTypes.string || type === tokTypes.num;
  const value = isLiteral && 'value' in token ? `${type.label} ${token.value}` : null;
  return { text: value ?? text.slice(start, end), start, end };
}

function withoutComments(source: string, comments: readonly Comment[]): string {
  const parts = comments.map(({ start, end }, nth) => {
    const code = source.slice(comments[nth - 1]?.end ?? 0, start);
    // The dot matches no line break.
    return code + source.slice(start, end).replace(/./g, ' ');
  });
  return parts.join('') + source.slice(comments.at(-1)?.end ?? 0);
}
