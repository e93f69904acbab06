/**
 * The JavaScript of compiled expressions. It is collected as text, and turned into functions when an expression first
 * runs. V8 then optimizes an operator of the specification as one function, and not as thousands of closures.
 *
 * In the text, `k7` is a constant, `f7` a function, `v7` a local variable, and `r[7]` a register. `now[7]` and
 * `next[7]` are variables of the specification. All other names are from `library.ts`. The text never contains names or
 * strings from a module. They are passed as constants, so a module cannot inject code.
 */
import type { EvaluateNow } from './builtin.ts';
import { library } from './library.ts';
import type { Memory } from './memory.ts';

/** The length of the longest text that is copied, and not wrapped in a function. */
const SHORT_TEXT_MAX = 40;

/** The name of a constant or a function in the text, such as `k7` or `f12`. */
const CONSTANT_OR_FUNCTION = /\b[kf]\d+\b/g;

/** The generated code of one model. It works on the arrays of one `Memory`, called the machine. */
export class Program {
  readonly #machine: Memory;
  readonly #constants: unknown[] = [];
  /** The index of each constant in `#constants`. */
  readonly #numbers = new Map<unknown, number>();
  readonly #functions: unknown[] = [];
  /** The texts of functions that were not created yet, by their names. */
  #unlinked = new Map<string, string>();
  #names = 0;

  constructor(machine: Memory) {
    this.#machine = machine;
  }

  /** Returns JavaScript for a value that is known at compile time. */
  constant(value: unknown): string {
    if (typeof value === 'boolean' || typeof value === 'number') return String(value);
    return `k${this.#numberOf(value)}`;
  }

  /** Returns JavaScript that evaluates a text once, and keeps the value in a new slot of the constants `K`. */
  once(text: string): string {
    const slot = this.#constants.push(undefined) - 1;
    return `(K[${slot}] ??= ${this.short(text)})`;
  }

  /** Returns a new name for a local variable. */
  name(): string {
    this.#names += 1;
    return `v${this.#names}`;
  }

  /** Defines a function with this body, and returns JavaScript that calls it. */
  define(body: string): string {
    return `${this.function(body)}()`;
  }

  /** Defines a function with this body, and returns its name. */
  function(body: string, params: readonly string[] = []): string {
    // Reserves a slot in `F`. The generated code stores the function there, so that later texts can call it.
    const number = this.#functions.push(undefined) - 1;
    const name = `f${number}`;
    this.#unlinked.set(
      name,
      `function ${name}(${params.join(', ')}) { ${body} }\nF[${number}] = ${name};`,
    );
    return name;
  }

  /** Returns `text` if it is short enough to copy, and otherwise a call to a function that evaluates it. */
  short(text: string): string {
    return text.length > SHORT_TEXT_MAX ? this.define(`return ${text};`) : text;
  }

  /** Returns a closure that evaluates a text. The first call creates the functions. */
  run(text: string): EvaluateNow {
    let linked: EvaluateNow | null = null;
    return () => {
      linked ??= this.#link(text);
      return linked();
    };
  }

  #numberOf(value: unknown): number {
    let number = this.#numbers.get(value);
    if (number === undefined) {
      number = this.#constants.push(value) - 1;
      this.#numbers.set(value, number);
    }
    return number;
  }

  /**
   * Turns a text into a closure, and creates all functions that were defined since the last call. The source begins
   * with declarations such as `const k7 = K[7]` for the constants and the older functions that it mentions.
   */
  #link(text: string): EvaluateNow {
    const pending = this.#unlinked;
    const body = `${[...pending.values()].join('\n')}\nreturn () => ${text};`;
    const declarations = [`const {${Object.keys(library).join(', ')}} = library;`];
    for (const name of new Set(body.match(CONSTANT_OR_FUNCTION))) {
      if (pending.has(name)) continue;
      const array = name.startsWith('k') ? 'K' : 'F';
      declarations.push(`const ${name} = ${array}[${name.slice(1)}];`);
    }
    const { now, next, registers, versions } = this.#machine;
    const make = new Function(
      'K', // All constants.
      'F', // All functions, including those from earlier texts.
      'now',
      'next',
      'r',
      'versions',
      'library',
      `'use strict';\n${declarations.join('\n')}\n${body}`,
    );
    this.#unlinked = new Map();
    return make(this.#constants, this.#functions, now, next, registers, versions, library);
  }
}
