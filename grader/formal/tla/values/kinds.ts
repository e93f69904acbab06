/** Checks the kinds of values. Each function throws a `ValueError` if the value is of another kind. */
import { type Place, ValueError } from '../error.ts';
import { brief } from './print.ts';
import { Func, isTuple, type Result } from './value.ts';

export function integer(value: Result, at: Place): number {
  if (typeof value === 'number') return value;
  throw new ValueError(at, `${brief(value)} is not an integer`);
}

export function truth(value: Result, at: Place): boolean {
  if (typeof value === 'boolean') return value;
  throw new ValueError(at, `${brief(value)} is neither TRUE nor FALSE`);
}

export function func(value: Result, at: Place): Func {
  if (value instanceof Func) return value;
  throw new ValueError(at, `${brief(value)} is not a function`);
}

export function sequence(value: Result, at: Place): Func {
  if (isTuple(value)) return value;
  throw new ValueError(at, `${brief(value)} is not a sequence`);
}
