/** Interns values as numbers, so that a search can compare and store many combinations of them. */
import { canonical } from '../../trace/json.ts';

/** Gives each distinct value a number, starting at 0. */
export class Numbered<T> {
  readonly #values: T[] = [];
  readonly #numbers = new Map<string, number>();

  numberOf(value: T): number {
    const text = canonical(value);
    const known = this.#numbers.get(text);
    if (known !== undefined) return known;
    const number = this.#values.length;
    this.#numbers.set(text, number);
    this.#values.push(value);
    return number;
  }

  /** The value with a number that {@link numberOf} returned. */
  valueOf(number: number): T {
    return this.#values[number] as T;
  }
}

/** Numbers below this limit fit into a pair. */
const LIMIT = 2 ** 26;

/** Combines two numbers into one. */
export function pairOf(one: number, other: number): number {
  return one * LIMIT + other;
}

/** Returns the sorted union. In the common case that nothing is new, returns `set` itself. */
export function withMembers(set: readonly number[], members: readonly number[]): readonly number[] {
  const more = members.filter((member) => !set.includes(member));
  if (more.length === 0) return set;
  return [...new Set([...set, ...more])].sort((one, other) => one - other);
}

export function isSubset(part: readonly number[], whole: readonly number[]): boolean {
  return part.length <= whole.length && part.every((member) => whole.includes(member));
}
