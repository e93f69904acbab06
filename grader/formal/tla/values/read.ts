/** Parses values that TLC or `show` has printed. A bare name is a model value. */
import { functionOf } from './functions.ts';
import { NOWHERE, setOf, tupleOf } from './sets.ts';
import { internText, modelValueOf } from './table.ts';
import type { Value } from './value.ts';

/** A text that is not a printed value. The message shows the first unexpected part. */
export class UnreadableValue extends Error {
  override readonly name = 'UnreadableValue';
}

/** Parses one value. Throws {@link UnreadableValue} if the text is not one. */
export function readValue(text: string): Value {
  const reader = new ValueReader(text);
  const value = reader.value();
  reader.expect(END);
  return value;
}

/** The token at the end of the text. */
const END = '';

/**
 * Skips spaces, and captures one token. The alternatives, in order: `<<`, `>>`, `|->`, `:>`, `@@`, an integer, a string
 * in quotes, a word, a bracket or a comma, and the end of the text. The flag `y` makes it match only at `lastIndex`.
 */
const TOKEN = /\s*(<<|>>|\|->|:>|@@|-?\d+|"(?:[^"\\]|\\.)*"|\w+|[{}[\](),]|$)/y;

class ValueReader {
  readonly #text: string;
  /** The index in the text just after `#token`. */
  #at = 0;
  /** The token that is read next. */
  #token = '';

  constructor(text: string) {
    this.#text = text;
    this.#next();
  }

  value(): Value {
    switch (this.#token) {
      case '{':
        return setOf(this.#list('{', '}'), NOWHERE);
      case '<<':
        return tupleOf(this.#list('<<', '>>'));
      case '[':
        return this.#pairs({ open: '[', close: ']', between: ',', arrow: '|->' });
      case '(':
        return this.#pairs({ open: '(', close: ')', between: '@@', arrow: ':>' });
      default:
        return this.#simple(this.#take());
    }
  }

  /** Consumes this token, and throws if another one comes. */
  expect(token: string): void {
    if (this.#token !== token) this.#fail();
    if (token !== END) this.#next();
  }

  /** Reads an integer, a string, a Boolean or a model value. */
  #simple(token: string): Value {
    if (/^-?\d/.test(token)) return Number(token);
    // Drops the quotes, and the backslash of each escape.
    if (token.startsWith('"')) return internText(token.slice(1, -1).replace(/\\(.)/g, '$1'));
    if (token === 'TRUE' || token === 'FALSE') return token === 'TRUE';
    if (!/^\w/.test(token)) this.#fail();
    return modelValueOf(token);
  }

  #list(open: string, close: string): Value[] {
    const values: Value[] = [];
    this.expect(open);
    while (this.#token !== close) {
      if (values.length > 0) this.expect(',');
      values.push(this.value());
    }
    this.expect(close);
    return values;
  }

  /** Reads a record, whose keys have no quotes, or a function. */
  #pairs(form: Pairs): Value {
    const { open, close, between, arrow } = form;
    const pairs = new Map<Value, Value>();
    this.expect(open);
    while (this.#token !== close) {
      if (pairs.size > 0) this.expect(between);
      const key = arrow === '|->' ? internText(this.#take()) : this.value();
      this.expect(arrow);
      pairs.set(key, this.value());
    }
    this.expect(close);
    return functionOf(pairs, NOWHERE);
  }

  #take(): string {
    const token = this.#token;
    this.#next();
    return token;
  }

  #next(): void {
    TOKEN.lastIndex = this.#at;
    const found = TOKEN.exec(this.#text);
    if (found === null) this.#fail();
    else {
      this.#token = found[1] ?? '';
      this.#at = TOKEN.lastIndex;
    }
  }

  #fail(): never {
    const rest = this.#text.slice(Math.max(0, this.#at - this.#token.length), this.#at + 30);
    throw new UnreadableValue(`expected a printed TLA+ value, found: ${rest}`);
  }
}

/** The punctuation of `[a |-> 1, b |-> 2]` or of `(a :> 1 @@ b :> 2)`. */
interface Pairs {
  readonly open: string;
  readonly close: string;
  readonly between: string;
  readonly arrow: string;
}
