/** The configuration of a model: the `.cfg` file beside a module, in TLC's format. */
import { type Place, specError } from '../error.ts';
import { withLineFeeds } from './source.ts';

/** A value in a configuration. A bare word is a model value. */
export type Setting =
  | { readonly type: 'number'; readonly value: number }
  | { readonly type: 'string' | 'model'; readonly value: string }
  | { readonly type: 'boolean'; readonly value: boolean }
  | { readonly type: 'set'; readonly items: readonly Setting[] };

/** A name in the configuration, and its place. */
export interface ConfigName {
  readonly name: string;
  readonly at: Place;
}

/** `name = value` or `name <- definition`. */
export interface Assignment extends ConfigName {
  readonly to: { readonly value: Setting } | { readonly definition: string };
}

/** A `.cfg` file. */
export interface Config {
  readonly specification: ConfigName | null;
  readonly init: ConfigName | null;
  readonly next: ConfigName | null;
  readonly constants: readonly Assignment[];
  readonly invariants: readonly ConfigName[];
  readonly properties: readonly ConfigName[];
  readonly constraints: readonly ConfigName[];
  readonly actionConstraints: readonly ConfigName[];
  readonly symmetry: ConfigName | null;
  readonly view: ConfigName | null;
  /** The record that replaces the variables in the states of a counterexample. */
  readonly alias: ConfigName | null;
  readonly checkDeadlock: boolean;
}

/** The sections that take a list of names, and those that take a single name. */
type Lists = 'invariants' | 'properties' | 'constraints' | 'actionConstraints';
type Singles = 'specification' | 'init' | 'next' | 'symmetry' | 'view' | 'alias';

const lists: Readonly<Record<string, Lists>> = {
  INVARIANT: 'invariants',
  INVARIANTS: 'invariants',
  PROPERTY: 'properties',
  PROPERTIES: 'properties',
  CONSTRAINT: 'constraints',
  CONSTRAINTS: 'constraints',
  ACTION_CONSTRAINT: 'actionConstraints',
  ACTION_CONSTRAINTS: 'actionConstraints',
};

const singles: Readonly<Record<string, Singles>> = {
  SPECIFICATION: 'specification',
  INIT: 'init',
  NEXT: 'next',
  SYMMETRY: 'symmetry',
  VIEW: 'view',
  ALIAS: 'alias',
};

const unsupported = ['POSTCONDITION', 'TYPE', 'TYPE_CONSTRAINT'];

function isKeyword(text: string): boolean {
  const others = ['CONSTANT', 'CONSTANTS', 'CHECK_DEADLOCK', ...unsupported];
  return Object.hasOwn(singles, text) || Object.hasOwn(lists, text) || others.includes(text);
}

interface Token {
  readonly text: string;
  readonly at: Place;
}

/** Reads the text of a `.cfg` file. */
export function parseConfig(text: string, file: string): Config {
  return new ConfigReader(tokensOf(withLineFeeds(text), file), {
    file,
    line: 1,
    column: 1,
  }).config();
}

/** A string in quotes, which is captured, or any white space other than a space, a tab, CR and LF. */
const STRING_OR_UNUSUAL_SPACE = /("(?:\\.|[^"\\\n])*")|[^\S \t\r\n]/g;

/**
 * Replaces the unusual spaces outside strings, such as a form feed or a no-break space. TLC takes one for the end of the
 * configuration, and would silently skip the properties after it.
 */
export function withPlainSpaces(text: string): string {
  return text.replace(STRING_OR_UNUSUAL_SPACE, (_, string?: string) => string ?? ' ');
}

/**
 * Splits a configuration into tokens, and drops the comments. As in a module, `(* *)` comments can be nested, and a
 * `(*` inside a string starts none.
 */
function tokensOf(text: string, file: string): Token[] {
  // The alternatives, in order: `(*`, `\* a comment`, `"a string"`, `<-`, an integer, a word, any other character.
  const outsideComment = /\(\*|\\\*.*|"(?:\\.|[^"\\])*"|<-|-?\d+(?!\w)|\w+|\S/gs;
  // `(*` or `*)`
  const insideComment = /\(\*|\*\)/g;
  const tokens: Token[] = [];
  let commentDepth = 0;
  text.split('\n').forEach((line, index) => {
    let column = 0;
    for (;;) {
      const pattern = commentDepth > 0 ? insideComment : outsideComment;
      pattern.lastIndex = column;
      const match = pattern.exec(line);
      if (match === null) return;
      column = pattern.lastIndex;
      const [token] = match;
      const closesComment = commentDepth > 0 && token === '*)';
      const isLineComment = token.startsWith('\\*');
      if (token === '(*') commentDepth += 1;
      else if (closesComment) commentDepth -= 1;
      else if (!isLineComment)
        tokens.push({ text: token, at: { file, line: index + 1, column: match.index + 1 } });
    }
  });
  return tokens;
}

class ConfigReader {
  readonly #tokens: readonly Token[];
  readonly #start: Place;
  #next = 0;

  constructor(tokens: readonly Token[], start: Place) {
    this.#tokens = tokens;
    this.#start = start;
  }

  config(): Config {
    const nameIn: Record<Singles, ConfigName | null> = {
      specification: null,
      init: null,
      next: null,
      symmetry: null,
      view: null,
      alias: null,
    };
    const namesIn: Record<Lists, ConfigName[]> = {
      invariants: [],
      properties: [],
      constraints: [],
      actionConstraints: [],
    };
    const constants: Assignment[] = [];
    let checkDeadlock = true;
    while (this.#peek() !== null) {
      const { text, at } = this.#take();
      if (!isKeyword(text)) throw specError(at, `${text} is not a keyword of a configuration file`);
      const [single, list] = [singles[text], lists[text]];
      if (single !== undefined) {
        if (nameIn[single] !== null) throw specError(at, `${text} appears twice`);
        nameIn[single] = this.#name();
      } else if (list !== undefined) {
        while (this.#isName()) namesIn[list].push(this.#name());
      } else if (text === 'CONSTANT' || text === 'CONSTANTS') {
        while (this.#isName()) constants.push(this.#assignment());
      } else if (text === 'CHECK_DEADLOCK') {
        checkDeadlock = this.#boolean();
      } else {
        throw specError(at, `${text} is not supported`);
      }
    }
    const hasInitOrNext = nameIn.init !== null || nameIn.next !== null;
    if (nameIn.specification !== null && hasInitOrNext) {
      throw specError(nameIn.specification.at, 'use either SPECIFICATION, or INIT and NEXT');
    }
    return { ...nameIn, ...namesIn, constants, checkDeadlock };
  }

  #boolean(): boolean {
    const { text, at } = this.#take();
    if (text !== 'TRUE' && text !== 'FALSE')
      throw specError(at, `expected TRUE or FALSE, got ${text}`);
    return text === 'TRUE';
  }

  #peek(): Token | null {
    return this.#tokens[this.#next] ?? null;
  }

  #take(): Token {
    const token = this.#peek();
    if (token === null)
      throw specError(
        this.#tokens.at(-1)?.at ?? this.#start,
        'the file ends in the middle of an entry',
      );
    this.#next += 1;
    return token;
  }

  /** True if the next token is a name, and not a keyword. */
  #isName(): boolean {
    const text = this.#peek()?.text ?? '';
    return /^\w+$/.test(text) && !isKeyword(text);
  }

  #name(): ConfigName {
    const { text, at } = this.#take();
    if (!/^\w+$/.test(text)) throw specError(at, `expected a name, found ${text}`);
    return { name: text, at };
  }

  #assignment(): Assignment {
    const named = this.#name();
    const sign = this.#take();
    if (sign.text === '=') return { ...named, to: { value: this.#setting() } };
    if (sign.text !== '<-') throw specError(sign.at, `expected = or <-, found ${sign.text}`);
    if (this.#peek()?.text === '[') {
      throw specError(
        sign.at,
        'replacing a name in another module (Name <- [Module]Definition) is not supported',
      );
    }
    return { ...named, to: { definition: this.#name().name } };
  }

  #setting(): Setting {
    const { text, at } = this.#take();
    if (/^-?\d+$/.test(text)) return { type: 'number', value: Number(text) };
    if (text.startsWith('"')) return { type: 'string', value: text.slice(1, -1) };
    if (text === 'TRUE' || text === 'FALSE') return { type: 'boolean', value: text === 'TRUE' };
    if (/^\w+$/.test(text)) return { type: 'model', value: text };
    if (text !== '{') throw specError(at, `expected a value, found ${text}`);
    const items: Setting[] = [];
    while (this.#peek()?.text !== '}') {
      items.push(this.#setting());
      if (this.#peek()?.text === ',') this.#take();
    }
    this.#take(); // The closing brace.
    return { type: 'set', items };
  }
}
