/** The configuration of a model: the `.cfg` file beside a module, in TLC's format. */
import { type Complaint, type Place, SpecError, specError } from '../error.ts';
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

/** A `.cfg` file for TLC, which reads more than the kit's own checker. */
export interface TlcConfig extends Config {
  readonly postconditions: readonly ConfigName[];
  /** The names that entries such as `I!Name = 1`, `Name(1) = 2` and `Name <- [Module]Definition` change. */
  readonly qualified: readonly ConfigName[];
  /** Each part that only TLC supports. */
  readonly unsupported: readonly Complaint[];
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

/** The sections that only TLC reads. Each has a list of names. */
const POSTCONDITIONS = ['POSTCONDITION', 'POSTCONDITIONS'];
const OF_TLC = [...POSTCONDITIONS, '_POSSIBLE', '_PERIODIC', '_RL_REWARD'];

/** Old releases of TLC accept these sections, and ignore them. */
const IGNORED = ['TYPE', 'TYPE_CONSTRAINT'];

function isKeyword(text: string): boolean {
  const others = ['CONSTANT', 'CONSTANTS', 'CHECK_DEADLOCK', ...OF_TLC, ...IGNORED];
  return Object.hasOwn(singles, text) || Object.hasOwn(lists, text) || others.includes(text);
}

interface Token {
  readonly text: string;
  readonly at: Place;
}

/** Reads the text of a `.cfg` file for the kit's own checker. */
export function parseConfig(text: string, file: string): Config {
  const config = parseTlcConfig(text, file);
  if (config.unsupported.length > 0) throw new SpecError(config.unsupported);
  return config;
}

/** Reads the text of a `.cfg` file, including the parts that only TLC supports. */
export function parseTlcConfig(text: string, file: string): TlcConfig {
  return new ConfigReader(tokensOf(text, file), { file, line: 1, column: 1 }).config();
}

/**
 * Returns only the tokens of a configuration, each on its original line. TLC takes a character that it cannot read for
 * the end of the file, and silently skips the properties after it. So it gets no comment and no unusual space.
 */
export function plainConfig(text: string, file: string): string {
  const lines: string[][] = withLineFeeds(text)
    .split('\n')
    .map(() => []);
  for (const { text: token, at } of tokensOf(text, file)) lines[at.line - 1]?.push(token);
  return lines.map((tokens) => `${tokens.join(' ')}\n`).join('');
}

/** Returns the tokens of a configuration without its invariants, properties and postconditions. */
export function withoutClaims(text: string, file: string): string {
  let isClaim = false;
  const kept: string[] = [];
  for (const { text: token } of tokensOf(text, file)) {
    if (isKeyword(token)) isClaim = /^(INVARIANT|PROPERT|POSTCONDITION)/.test(token);
    if (!isClaim) kept.push(token);
  }
  return kept.join(' ');
}

/** A name has a letter, as in TLA+. */
const NAME = /^\w*[A-Za-z]\w*$/;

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
  // The start of each comment that is still open.
  const open: Place[] = [];
  const lines = withLineFeeds(text).split('\n');
  lines.forEach((line, index) => {
    let column = 0;
    for (;;) {
      const pattern = open.length > 0 ? insideComment : outsideComment;
      pattern.lastIndex = column;
      const match = pattern.exec(line);
      if (match === null) return;
      column = pattern.lastIndex;
      const [token] = match;
      const at = { file, line: index + 1, column: match.index + 1 };
      const closesComment = open.length > 0 && token === '*)';
      const isLineComment = token.startsWith('\\*');
      if (token === '(*') open.push(at);
      else if (closesComment) open.pop();
      else if (!isLineComment) tokens.push({ text: token, at });
    }
  });
  const [unclosed] = open;
  if (unclosed !== undefined) {
    throw specError(unclosed, 'this comment hides the rest of the file; close it with *)');
  }
  return tokens;
}

class ConfigReader {
  readonly #tokens: readonly Token[];
  readonly #start: Place;
  readonly #constants: Assignment[] = [];
  readonly #qualified: ConfigName[] = [];
  readonly #unsupported: Complaint[] = [];
  #next = 0;

  constructor(tokens: readonly Token[], start: Place) {
    this.#tokens = tokens;
    this.#start = start;
  }

  config(): TlcConfig {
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
    const postconditions: ConfigName[] = [];
    let checkDeadlock: boolean | null = null;
    while (this.#peek() !== null) {
      const { text, at } = this.#take();
      if (!isKeyword(text)) throw specError(at, `${text} is not a keyword of a configuration file`);
      const [single, list] = [singles[text], lists[text]];
      if (single !== undefined) {
        if (nameIn[single] !== null) throw specError(at, `${text} appears twice`);
        nameIn[single] = this.#name();
      } else if (list !== undefined) {
        namesIn[list].push(...this.#names());
      } else if (text === 'CONSTANT' || text === 'CONSTANTS') {
        while (this.#isName()) this.#assignment();
      } else if (text === 'CHECK_DEADLOCK') {
        if (checkDeadlock !== null) throw specError(at, `${text} appears twice`);
        checkDeadlock = this.#boolean();
      } else if (OF_TLC.includes(text)) {
        this.#unsupported.push({ at, message: `${text} is not supported` });
        const names = this.#names();
        if (POSTCONDITIONS.includes(text)) postconditions.push(...names);
      } else {
        throw specError(at, `${text} has no effect; list its formula under INVARIANT`);
      }
    }
    const hasInitOrNext = nameIn.init !== null || nameIn.next !== null;
    if (nameIn.specification !== null && hasInitOrNext) {
      throw specError(nameIn.specification.at, 'use either SPECIFICATION, or INIT and NEXT');
    }
    return {
      ...nameIn,
      ...namesIn,
      constants: this.#constants,
      checkDeadlock: checkDeadlock ?? true,
      postconditions,
      qualified: this.#qualified,
      unsupported: this.#unsupported,
    };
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
    return NAME.test(text) && !isKeyword(text);
  }

  #name(): ConfigName {
    const { text, at } = this.#take();
    if (!NAME.test(text)) throw specError(at, `expected a name, found ${text}`);
    return { name: text, at };
  }

  #names(): ConfigName[] {
    const names: ConfigName[] = [];
    while (this.#isName()) names.push(this.#name());
    return names;
  }

  /** Takes the next token if it has this text, and returns whether it did. */
  #skip(text: string): boolean {
    const isNext = this.#peek()?.text === text;
    if (isNext) this.#take();
    return isNext;
  }

  /** Reads an entry of CONSTANT. Its longest form is `I!Name(1, 2) = [Module]value`. */
  #assignment(): void {
    const first = this.#name();
    let named = first;
    while (this.#skip('!')) named = this.#name();
    const hasArguments = this.#skip('(');
    if (hasArguments) this.#settingsUpTo(')');
    const sign = this.#take();
    if (sign.text !== '=' && sign.text !== '<-') {
      throw specError(sign.at, `expected = or <-, found ${sign.text}`);
    }
    const hasModule = this.#skip('[');
    if (hasModule) this.#settingsUpTo(']');
    const to = sign.text === '=' ? { value: this.#setting() } : { definition: this.#name().name };
    if (named === first && !hasArguments && !hasModule) {
      this.#constants.push({ ...named, to });
      return;
    }
    const form = hasModule
      ? 'replacing a name in another module (Name <- [Module]Definition)'
      : 'an entry with arguments or with an instance';
    this.#qualified.push(named);
    this.#unsupported.push({ at: sign.at, message: `${form} is not supported` });
  }

  #setting(): Setting {
    const { text, at } = this.#take();
    if (/^-?\d+$/.test(text)) return { type: 'number', value: Number(text) };
    if (text === '"') throw specError(at, 'this string does not end in its line; close it with "');
    // Older releases of TLC keep the backslash, and so check another string. Newer ones refuse it.
    if (text.startsWith('"') && text.includes('\\'))
      throw specError(at, 'a string cannot contain \\ here; define it in the module, and use <-');
    if (text.startsWith('"')) return { type: 'string', value: text.slice(1, -1) };
    if (text === 'TRUE' || text === 'FALSE') return { type: 'boolean', value: text === 'TRUE' };
    if (/^\w+$/.test(text)) return { type: 'model', value: text };
    if (text !== '{') throw specError(at, `expected a value, found ${text}`);
    return { type: 'set', items: this.#settingsUpTo('}') };
  }

  /** Reads a list of values, and its closing bracket. */
  #settingsUpTo(bracket: string): Setting[] {
    const items: Setting[] = [];
    while (!this.#skip(bracket)) {
      items.push(this.#setting());
      this.#skip(',');
    }
    return items;
  }
}
