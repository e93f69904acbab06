/** Finds the fields of the state that an event has changed. A report may say only of these that a line set them. */
import { sameJson } from '../trace/json.ts';
import { fieldOf } from './origin.ts';

/**
 * Compares two states of a node.
 *
 * @param before - `null` or `undefined` at a start, which gives each field its first value.
 */
export function changedFields(before: unknown, after: unknown): readonly string[] {
  const names = new Set([before, after].flatMap((state) => Object.keys(state ?? {})));
  return [...names].filter((name) => !sameJson(fieldOf(before, name), fieldOf(after, name)));
}
