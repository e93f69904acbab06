/**
 * Reads TLA+ values and builds them from plain data.
 *
 * These functions throw {@link UnexpectedValue} for a value of the wrong kind.
 */
import { show } from '../tla/values/print.ts';
import { NOWHERE, setOf, tupleOf } from '../tla/values/sets.ts';
import { funcOf, internText } from '../tla/values/table.ts';
import { FiniteSet, Func, ModelValue, Text, type Value } from '../tla/values/value.ts';

/** The states of a model do not have the form of a run of Raft. */
export class UnexpectedValue extends Error {}

/** The domains of records by the names of their fields. A run has thousands of records, with a dozen domains. */
const domains = new Map<string, FiniteSet>();

/** The value of a function for one argument. */
export function at(func: Value, key: Value): Value {
  const value = func instanceof Func ? func.values[func.domain.indexOf(key)] : undefined;
  if (value === undefined) throw new UnexpectedValue(`${show(func)} has no ${show(key)}`);
  return value;
}

/** A field of a record. */
export function field(record: Value, name: string): Value {
  return at(record, internText(name));
}

/** The elements of a set, or the items of a sequence. */
export function items(value: Value): readonly Value[] {
  if (value instanceof FiniteSet) return value.elements;
  if (value instanceof Func && value.domain.form === 'tuple') return value.values;
  throw new UnexpectedValue(`${show(value)} is neither a set nor a sequence`);
}

export function numberOf(value: Value): number {
  if (typeof value !== 'number') throw new UnexpectedValue(`${show(value)} is not a number`);
  return value;
}

/** A string, or the name of a model value. */
export function nameOf(value: Value): string {
  if (value instanceof Text) return value.text;
  if (value instanceof ModelValue) return value.name;
  throw new UnexpectedValue(`${show(value)} has no name`);
}

export function record(fields: Readonly<Record<string, Value>>): Func {
  const names = Object.keys(fields);
  const key = names.join(' ');
  const domain = domains.get(key) ?? setOf(names.map(internText), NOWHERE);
  domains.set(key, domain);
  return funcOf(
    domain,
    domain.elements.map((name) => fields[nameOf(name)] as Value),
  );
}

export function sequence(values: readonly Value[]): Func {
  return tupleOf(values);
}

export function set(values: readonly Value[]): FiniteSet {
  return setOf(values, NOWHERE);
}

/** The keys of a function whose keys have names, sorted. */
export function keysOf(func: Value): readonly string[] {
  if (!(func instanceof Func)) throw new UnexpectedValue(`${show(func)} is not a function`);
  return func.domain.elements.map(nameOf).sort();
}
