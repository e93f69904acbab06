/** Reads the tokens of minified JavaScript one by one, and collects the labels of its syntax nodes. */

const GAP = /(?:\s+|\/\*.*?\*\/|(?:\/\/|#!)[^\n]*)*/sy;
const TOKEN = new RegExp(
  [
    /[#A-Za-z_$\\\x80-\uffff](?:[\w$\\\x80-\uffff]|(?<=\\u)\{\w+\})*/,
    /"[^"\\]*(?:\\.[^"\\]*)*"|'[^'\\]*(?:\\.[^'\\]*)*'/,
    /0[xob]\w+|(?:\d+\.?\d*|\.\d+)(?:e[+-]?\d+)?n?/,
    /=>|\.\.\.|\?\.(?!\d)|\+\+|--|[=!]==?|(?:>>>?|<<|\*\*|&&|\|\||\?\?|[-+*/%&|^<>])=?|./,
  ]
    .map(({ source }) => source)
    .join('|'),
  'sy',
);
/** Has a 1 for the characters that are always a whole token. */
const ALONE = Uint8Array.from({ length: 128 }, (_, code) =>
  Number('(){}[],;:'.includes(String.fromCharCode(code))),
);

export class Scanner {
  /** A node comes after its children. Its label is its type, with its operator, field name or string. */
  readonly labels: string[] = [];
  /** The current token; empty at the end. */
  token = '';
  /** The position of the current token. */
  start = 0;
  #end = 0;
  readonly #code: string;

  constructor(code: string) {
    this.#code = code;
    this.next();
  }

  /** Returns the current token, and moves on. */
  next(): string {
    const passed = this.token;
    const first = this.#code[this.#end] ?? '';
    this.start = this.#end;
    if (ALONE[first.charCodeAt(0)] === 1) {
      this.token = first;
      this.#end += 1;
      return passed;
    }
    if (first <= ' ' || first === '/' || first === '#') this.start = this.#endOf(GAP, this.start);
    const isAtEnd = this.start === this.#code.length;
    if (isAtEnd && passed === '' && this.labels.length > 0) throw this.#unexpected();
    this.#end = isAtEnd ? this.start : this.#endOf(TOKEN, this.start);
    this.token = this.#code.slice(this.start, this.#end);
    return passed;
  }

  /** Moves on if the current token is this one. */
  skips(token: string): boolean {
    if (this.token !== token) return false;
    this.next();
    return true;
  }

  /** @throws Error unless the current token is this one. */
  expect(token: string): void {
    if (!this.skips(token)) throw this.#unexpected();
  }

  /** Reads a token that only the grammar can recognize, such as a regular expression. */
  nextAs(pattern: RegExp): string {
    this.#end = this.#endOf(pattern, this.start);
    this.token = this.#code.slice(this.start, this.#end);
    return this.next();
  }

  /** Goes back to an earlier token, and keeps only the first `count` labels. */
  rewind(start: number, count: number): void {
    this.labels.length = count;
    this.#end = start;
    this.next();
  }

  add(label: string): void {
    this.labels.push(label);
  }

  #endOf(pattern: RegExp, start: number): number {
    pattern.lastIndex = start;
    if (!pattern.test(this.#code)) throw this.#unexpected();
    return pattern.lastIndex;
  }

  #unexpected(): Error {
    const place = this.#code.slice(Math.max(0, this.start - 40), this.start + 40);
    return new Error(`the search for leaks cannot read this code: ${place}`);
  }
}
