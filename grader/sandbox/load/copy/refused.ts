/**
 * Finds the field that makes a returned value invalid.
 *
 * This search is slow, and runs only after the fast copy in `copy-out.ts` has failed. It reads property descriptors and
 * never looks into a proxy, so no submission code runs.
 */

import { types } from 'node:util';
import { withCommas } from '../../../base/text/with-commas.ts';
import { Refused } from './refused-error.ts';

/** The maximum depth of data. Deeper data counts as a cycle. */
export const DEEPEST = 200;
/** The maximum number of values in one step. The longest log of any scenario needs a tenth of this. */
export const VALUES_MAX = 1_000_000;
/** The maximum number of characters in one step. */
export const TEXT_MAX = 16_000_000;

/** @param takesAnyName - Allows a field named `__proto__`. */
export function refusalOf(returned: unknown, takesAnyName: boolean): Refused {
  const budget = { depth: 0, valuesLeft: VALUES_MAX, charactersLeft: TEXT_MAX, takesAnyName };
  const found = search(returned, '', budget);
  return new Refused(found ?? 'a value changes while it is read');
}

interface Budget {
  readonly depth: number;
  readonly takesAnyName: boolean;
  valuesLeft: number;
  charactersLeft: number;
}

/** Returns the first problem in a value, or `null`. `path` is empty for the returned value itself. */
function search(value: unknown, path: string, budget: Budget): string | null {
  const name = path === '' ? 'the returned value' : path;
  switch (typeof value) {
    case 'function':
      return `${name} is a function, which JSON cannot hold`;
    case 'symbol':
      return `${name} is a symbol, which JSON cannot hold`;
    case 'string':
      budget.charactersLeft -= value.length;
      return budget.charactersLeft < 0
        ? `${name} is too long: the texts of a step may have ${withCommas(TEXT_MAX)} characters`
        : null;
    case 'object':
      return value === null ? null : searchObject(value, path, name, budget);
    default:
      return null;
  }
}

function searchObject(value: object, path: string, name: string, budget: Budget): string | null {
  if (types.isProxy(value)) return `${name} is a proxy, which JSON cannot hold`;
  if (budget.depth > DEEPEST) return `${name} is nested too deeply or contains itself`;
  const kind = kindOf(value);
  if (kind !== null) return `${name} is ${kind}, which JSON cannot hold. ${remedyFor(value)}`;
  const size = Array.isArray(value) ? value.length : 0;
  if (size > budget.valuesLeft) return tooLarge(name);
  for (const key of Object.keys(value)) {
    if (--budget.valuesLeft < 0) return tooLarge(name);
    const fieldPath = path === '' ? key : `${path}.${key}`;
    const inner = Array.isArray(value) ? `${path}[${key}]` : fieldPath;
    if (key === '__proto__' && !budget.takesAnyName)
      return `${inner} has a name that is not allowed`;
    const property = Object.getOwnPropertyDescriptor(value, key);
    if (property === undefined) continue;
    if (!('value' in property)) return `${inner} is a getter, which JSON cannot hold`;
    const within: Budget = { ...budget, depth: budget.depth + 1 };
    const found = search(property.value, inner, within);
    if (found !== null) return found;
    budget.valuesLeft = within.valuesLeft;
    budget.charactersLeft = within.charactersLeft;
  }
  return null;
}

function remedyFor(value: object): string {
  if (types.isMap(value)) return 'Convert it to a plain object: Object.fromEntries(map)';
  if (types.isSet(value)) return 'Convert it to an array: [...set]';
  if (types.isPromise(value)) return 'Return the value itself, without async';
  return 'Copy its data into a plain object or an array';
}

function tooLarge(name: string): string {
  return `${name} is too large: a step may have ${withCommas(VALUES_MAX)} values`;
}

/** The kind of an object, such as "a Map"; `null` for plain objects and arrays. */
function kindOf(value: object): string | null {
  const prototype: unknown = Object.getPrototypeOf(value);
  if (Array.isArray(value)) return null;
  if (prototype === Object.prototype || prototype === null) return null;
  for (const [kind, test] of KINDS) if (test(value)) return kind;
  return 'an object of a class';
}

const KINDS: readonly (readonly [string, (value: unknown) => boolean])[] = [
  ['a Map', types.isMap],
  ['a Set', types.isSet],
  ['a Promise', types.isPromise],
  ['a Date', types.isDate],
  ['a RegExp', types.isRegExp],
  ['an Error', types.isNativeError],
];
