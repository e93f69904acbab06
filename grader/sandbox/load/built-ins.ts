/**
 * Gives a submission the same built-ins in every version of Node.js, and in a browser.
 *
 * The built-in objects lose every property that Node.js 20.19 does not have. Then core-js adds the newer functions. So
 * every version runs the same code for them, with the same error messages, and a future version adds nothing. The
 * functions of Node.js 20 stay native. See docs/contributors/decisions/0019-one-set-of-built-ins.md.
 */

import type { Bundle } from '../compile/bundle.ts';
import { GLOBAL_NAMES, NATIVE_NAMES } from './built-in-names.ts';
import { clone } from './clone.ts';
import { consoleWith, printCall } from './console.ts';
import { SCRIPT_NAME } from './explain.ts';
import { loadPolyfills } from './polyfills.cjs';

/** A property of a built-in object. `path` is a key of `NATIVE_NAMES`. */
interface Member {
  readonly path: string;
  readonly key: string | symbol;
  readonly descriptor: PropertyDescriptor;
}

/** The polyfills that core-js has provided. */
interface Provided {
  /** The properties that were added to built-in objects. */
  readonly members: readonly Member[];
  /** The objects that only a submission sees. The rest of the process keeps the native ones. */
  readonly DisposableStack: unknown;
  readonly SuppressedError: unknown;
  readonly json: RawJson;
}

interface RawJson extends Pick<JSON, 'parse' | 'stringify'> {
  readonly rawJSON: unknown;
  readonly isRawJSON: unknown;
}

/** core-js loads once in a process, even if this module loads several times. So the global object keeps the result. */
const PROVIDED = Symbol.for('raft-lab.built-ins');

/**
 * Replaces the newer built-ins of this process with those of core-js, for good. Further calls only return the result.
 */
export function fixBuiltIns(): Provided {
  if (!(PROVIDED in globalThis))
    Object.defineProperty(globalThis, PROVIDED, { value: installPolyfills() });
  return Reflect.get(globalThis, PROVIDED);
}

function installPolyfills(): Provided {
  // Delete the newer native functions first, so that core-js installs its own in every version.
  for (const { path, key } of newerMembers()) Reflect.deleteProperty(ownerAt(path), key);
  Reflect.deleteProperty(globalThis, 'Iterator');
  // core-js would also change these properties, but the rest of the process must keep the native ones. So core-js works
  // on stand-ins. We collect its results, and then put the originals back.
  const undos = [
    overrideTemporarily(globalThis, { DisposableStack: undefined, SuppressedError: undefined }),
    overrideTemporarily(globalThis, { JSON: { parse: JSON.parse, stringify: JSON.stringify } }),
    overrideTemporarily(Function.prototype, { toString: Function.prototype.toString }),
  ];
  loadPolyfills();
  const provided: Provided = {
    members: newerMembers(),
    DisposableStack: Reflect.get(globalThis, 'DisposableStack'),
    SuppressedError: Reflect.get(globalThis, 'SuppressedError'),
    json: Reflect.get(globalThis, 'JSON') as JSON & RawJson,
  };
  for (const undo of undos) undo();
  return provided;
}

/** Sets properties that core-js will overwrite. Returns a function that restores the originals. */
function overrideTemporarily(owner: object, values: object): () => void {
  const originals = Object.getOwnPropertyDescriptors(owner);
  Object.assign(owner, values);
  return () => {
    for (const key of Object.keys(values)) {
      if (Object.hasOwn(originals, key)) Object.defineProperty(owner, key, originals[key] ?? {});
      else Reflect.deleteProperty(owner, key);
    }
  };
}

/** The properties of built-in objects that Node.js 20.19 does not have. */
function newerMembers(): readonly Member[] {
  return [...NATIVE_NAMES].flatMap(([path, names]) => {
    const owner = ownerAt(path);
    return Reflect.ownKeys(owner)
      .filter((key) => !names.includes(typeof key === 'symbol' ? (key.description ?? '') : key))
      .map((key) => ({ path, key, descriptor: Object.getOwnPropertyDescriptor(owner, key) ?? {} }));
  });
}

/** The prototypes without a global name. */
const UNNAMED: Readonly<Record<string, object>> = {
  '%Iterator%': Object.getPrototypeOf(Object.getPrototypeOf([].values())),
  '%ArrayIterator%': Object.getPrototypeOf([].values()),
  '%MapIterator%': Object.getPrototypeOf(new Map().values()),
  '%SetIterator%': Object.getPrototypeOf(new Set().values()),
  '%StringIterator%': Object.getPrototypeOf(''[Symbol.iterator]()),
  '%RegExpStringIterator%': Object.getPrototypeOf(''.matchAll(/./g)),
  '%Generator%': Object.getPrototypeOf(function* () {}).prototype,
};

/** Returns the built-in object at a path such as `Array.prototype`. */
function ownerAt(path: string, global: object = globalThis): object {
  return UNNAMED[path] ?? path.split('.').reduce((owner, key) => Reflect.get(owner, key), global);
}

/** Adds the functions of core-js that the built-in objects of `global` lack. SES removes those that it does not know. */
export function restoreProvided(global: object): void {
  for (const { path, key, descriptor } of fixBuiltIns().members) {
    const owner = ownerAt(path, global);
    if (!Object.hasOwn(owner, key)) Object.defineProperty(owner, key, descriptor);
  }
}

/** The globals that a submission has in place of those of the process. */
export function ownGlobals({ code }: Bundle): Readonly<Record<string, unknown>> {
  const { DisposableStack, SuppressedError, json } = fixBuiltIns();
  const { parse, stringify } = JSON;
  // The `parse` and `stringify` of core-js are slow. Only a reviver needs the first, and only raw JSON the second.
  const functions: RawJson = {
    parse: (text, reviver) =>
      typeof reviver === 'function' ? json.parse(text, reviver) : parse(text),
    stringify: code.includes('rawJSON') ? json.stringify : stringify,
    rawJSON: json.rawJSON,
    isRawJSON: json.isRawJSON,
  };
  // As in the native `JSON`, the functions are not enumerable.
  const ownJson = Object.defineProperty({}, Symbol.toStringTag, { value: 'JSON' });
  for (const [name, value] of Object.entries(functions)) {
    Object.defineProperty(ownJson, name, { value, writable: true, configurable: true });
  }
  return { DisposableStack, SuppressedError, JSON: ownJson };
}

/**
 * A bundle inside a wrapper that sets its global names:
 *
 *     (function () { const { JSON, console } = this; return <the code of the bundle> })
 *
 * The caller evaluates `source`, and calls the result with an object of globals as `this`.
 */
export interface Scoped {
  readonly source: string;
  /** The bundle, with `insertions` adjusted to match `source`. */
  readonly bundle: Bundle;
}

/** Wraps a bundle in a function that binds `names`. They are looked up once, before the code runs. */
export function scoped(bundle: Bundle, names: readonly string[]): Scoped {
  const head = `(function(){const undefined=void 0,{${names.join(',')}}=this;return `;
  const source = `${head}${bundle.code}\n})\n//# sourceURL=${SCRIPT_NAME}`;
  // The wrapper's head counts as one more insertion, at line 1 and column 0.
  const insertions = [[1, 0, head.length] as const, ...bundle.insertions];
  return { source, bundle: { ...bundle, insertions } };
}

/**
 * Prepares a bundle that runs without a compartment, the isolated global scope of `compartment.ts`. The other globals
 * of the process, such as `TextEncoder`, are `undefined` for it, as they are in a compartment. This is no protection.
 */
export function unconfined(bundle: Bundle): Scoped & { readonly globals: object } {
  const replaced = {
    ...ownGlobals(bundle),
    console: consoleWith(printCall),
    structuredClone: clone,
  };
  // Every word of the code that could be the name of a variable.
  const words = new Set(bundle.code.match(/[A-Za-z_$][\w$]*/g));
  const hidden = [...words].filter(
    (word) => word in globalThis && word !== 'undefined' && !GLOBAL_NAMES.includes(word),
  );
  const globals = Object.create(null);
  for (const word of hidden) globals[word] = undefined;
  Object.assign(globals, replaced);
  const names = new Set([...Object.keys(replaced), ...hidden]);
  return { ...scoped(bundle, [...names]), globals };
}
