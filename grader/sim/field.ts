/** Validators for individual fields. An error names the field by its path. */
import { describeValue, findNotJson, freezeJson } from './json.ts';

/** A field has a wrong value: `log[3].term is "4"; it must be an integer ≥ 0`. */
export class WrongShape extends Error {
  readonly #path: string;
  readonly #problem: string;

  constructor(path: string, problem: string) {
    super(path === '' ? problem : `${path} ${problem}`);
    this.#path = path;
    this.#problem = problem;
  }

  /** The path in a handler's result. `effectAt` is -1 for the state. */
  pathInStep(effectAt: number): readonly string[] {
    // `log[3].term` has the keys `log`, `3` and `term`.
    const keys = this.#path.match(/[^.[\]]+/g) ?? [];
    return effectAt < 0 ? keys : ['effects', `${effectAt}`, ...keys];
  }

  /** Prepends an outer path: `effects[2]` before `message.term`. */
  within(outer: string): WrongShape {
    return new WrongShape(this.#path === '' ? outer : `${outer}.${this.#path}`, this.#problem);
  }
}

/** The maximum integer. No run reaches it, and sums with it are still exact. */
const MOST = 2 ** 52;

export function integer(path: string, value: unknown): void {
  if (typeof value !== 'number' || !Number.isSafeInteger(value) || value < 0) {
    wrong(path, value, 'an integer ≥ 0');
  }
  if (value > MOST) wrong(path, value, 'an integer ≤ 2^52');
}

export function flag(path: string, value: unknown): void {
  if (typeof value !== 'boolean') wrong(path, value, 'true or false');
}

export function id(path: string, value: unknown): void {
  if (typeof value !== 'string') wrong(path, value, 'a server name');
}

export function idOrNull(path: string, value: unknown): void {
  if (value !== null && typeof value !== 'string') wrong(path, value, 'a server name or null');
}

export function ids(path: string, value: unknown): void {
  list(path, value);
  for (let at = 0; at < value.length; at++) {
    if (typeof value[at] !== 'string') wrong(`${path}[${at}]`, value[at], 'a server name');
  }
}

/** Rejects a missing field, which {@link json} does not notice when it checks the enclosing object. */
export function given(path: string, value: unknown): void {
  if (value === undefined) wrong(path, value, 'a JSON value');
}

export function list(path: string, value: unknown): asserts value is readonly unknown[] {
  if (!Array.isArray(value)) wrong(path, value, 'an array');
}

export function json(path: string, value: unknown): void {
  if (freezeJson(value)) return;
  const { path: inner, problem } = findNotJson(value, path);
  throw new WrongShape(inner, problem);
}

/** True if each field of a value is in `fields`. It is fastest if they are in the same order. */
export function hasOnly(value: object, fields: readonly string[]): boolean {
  let at = 0;
  for (const name in value) {
    const isInOrder = name === fields[at];
    if (!isInOrder && !fields.includes(name)) return false;
    at++;
  }
  return true;
}

/** Checks and freezes any fields that are not in `fields`. */
export function otherFields(path: string, value: object, fields: readonly string[]): void {
  for (const [key, other] of Object.entries(value)) {
    if (other !== undefined && !fields.includes(key))
      json(path === '' ? key : `${path}.${key}`, other);
  }
}

/** @param right - A description of the valid values, such as `an array`. */
export function wrong(path: string, value: unknown, right: string): never {
  throw new WrongShape(path, `is ${describeValue(value)}; it must be ${right}`);
}
