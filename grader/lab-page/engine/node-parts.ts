/**
 * The few parts of Node.js that the grader uses to load and describe a submission, for a Web Worker.
 *
 * `publish/site/lab-scripts.ts` puts this file in the place of their modules. Any other import from Node.js fails the
 * build.
 */
import { evaluateScript } from '../../viewer/playground/evaluate.ts';

/** From `node:vm`. */
export class Script {
  readonly #source: string;

  constructor(source: string) {
    this.#source = source;
  }

  runInThisContext(): unknown {
    return evaluateScript(this.#source);
  }
}

/** From `node:util`. A browser cannot recognize a proxy, so such a value is refused without naming its field. */
export const types = {
  isProxy: (): boolean => false,
  isMap: (value: unknown): boolean => value instanceof Map,
  isSet: (value: unknown): boolean => value instanceof Set,
  isPromise: (value: unknown): boolean => value instanceof Promise,
  isDate: (value: unknown): boolean => value instanceof Date,
  isRegExp: (value: unknown): boolean => value instanceof RegExp,
  isNativeError: (value: unknown): boolean => value instanceof Error,
};

/** From `node:inspector`: the address of a debugger. */
export function url(): undefined {}

/** From `node:v8`. A browser has no flags. */
export function setFlagsFromString(): void {}

type TextWriter = (text: string, encoding: string, done: () => void) => void;

/** From `node:stream`. */
export class Writable {
  readonly write: (text: string) => void;

  constructor({ write }: { readonly write: TextWriter }) {
    this.write = (text) => write(text, 'utf8', () => {});
  }
}

const PRINTING = ['log', 'info', 'debug', 'warn', 'error', 'dir', 'table', 'trace', 'group'];

let inspector: typeof import('./inspector.ts') | null = null;
const NO_INSPECTOR = '(The page cannot show this output without a connection.)';

/** @param script - The built form of `inspector.ts`. A worker cannot load files, so the page sends the text. */
export function loadInspector(script: string): void {
  inspector ??= new Function(`${script}; return inspector;`)();
}

/** From `node:console`. It has every method, and these print values as Node.js does. */
class TextConsole {
  constructor({ stdout }: { readonly stdout: Writable }) {
    const print = (...values: unknown[]): void =>
      stdout.write(`${inspector?.format(...values) ?? NO_INSPECTOR}\n`);
    for (const name of Object.keys(console)) {
      Reflect.set(this, name, PRINTING.includes(name) ? print : () => {});
    }
  }
}

export { TextConsole as Console };
