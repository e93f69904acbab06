/**
 * Finds the global variables of a bundled submission, and estimates the sizes of their values.
 *
 * Lab 3 checks that a service's memory does not grow without bound. It measures the global variables too, because a
 * service could keep its data there instead of in its state.
 */
import type { Identifier, Node, Program, Statement } from 'acorn';
import { full } from 'acorn-walk';

/** The maximum number of values that are read in one variable. */
const VALUES_MAX = 200_000;
/** In a collection with more parts, a sample of at most this size stands for all. */
const SAMPLE = 1_000;
/** The length of the shortest part in JSON: a digit and a comma. */
const PART_LENGTH = '0,'.length;
/** The fractions of its multiples are irregular. So a sample that uses them does not follow a pattern in the data. */
const GOLDEN_RATIO = (1 + Math.sqrt(5)) / 2;

/** The statements in `var $submission = (() => { ... })();`; `null` for a script of another shape. */
export function topStatements({ body }: Program): readonly Statement[] | null {
  const declaration = body.find((node) => node.type === 'VariableDeclaration');
  const call = declaration?.declarations[0]?.init;
  const callee = call?.type === 'CallExpression' ? call.callee : null;
  const wrapper = callee?.type === 'ParenthesizedExpression' ? callee.expression : callee;
  return wrapper?.type === 'ArrowFunctionExpression' && wrapper.body.type === 'BlockStatement'
    ? wrapper.body.body
    : null;
}

/** The names that a statement declares with `var`, `let` or `const`. */
export function declaredVariables(statement: Statement): readonly Identifier[] {
  if (statement.type !== 'VariableDeclaration') return [];
  const found: Identifier[] = [];
  for (const { id } of statement.declarations) {
    // The walker calls the names in a pattern `VariablePattern`, unlike those in its default values.
    const visit = (node: Node, _: unknown, type: string): void => {
      if (type === 'VariablePattern') found.push(node as Identifier);
    };
    if (id.type === 'Identifier') found.push(id);
    else full(id, visit);
  }
  return found;
}

/**
 * Returns a function that lists the name and the current size of each variable. If a variable is too large to read
 * whole, or reading it throws, the function keeps that size and does not measure the variable again.
 */
export function measurerOf(variables: () => object): () => readonly (readonly [string, number])[] {
  const finalSizes = new Map<string, number>();
  return () =>
    Object.entries(variables()).map(([name, value]) => {
      const label = `\`${name}\``;
      const finalSize = finalSizes.get(name);
      if (finalSize !== undefined) return [label, finalSize];
      const { size, isWhole } = sizeOf(value);
      if (!isWhole) finalSizes.set(name, size);
      return [label, size];
    });
}

/**
 * Estimates the length of a value's JSON, as `sizeOf` in Go's contract does. It accepts cycles, and calls no getter.
 *
 * Each part of an object counts two characters, and a string also counts its length. Of a large collection, it visits
 * only a sample. The `weight` of a visited value is the number of values that it stands for.
 */
function sizeOf(root: unknown): { readonly size: number; readonly isWhole?: boolean } {
  /** The values to visit. The list grows while the loop runs. */
  const values = [{ value: root, weight: 1 }];
  const seen = new Set<unknown>();
  let size = PART_LENGTH;
  let read = 0;
  try {
    for (const { value, weight } of values) {
      if (typeof value === 'string') size += weight * value.length;
      const isPrimitive = Object(value) !== value;
      if (isPrimitive || seen.has(value)) continue;
      seen.add(value);
      const parts: unknown[] = [];
      for (const part of partsOf(value as object)) {
        size += weight * PART_LENGTH;
        if (++read > VALUES_MAX) return { size };
        parts.push(part);
      }
      // Divide the parts into groups of `step`, and visit one part of each group. The outer loop reaches them later.
      const step = Math.ceil(parts.length / SAMPLE);
      for (let nth = 0; nth * step < parts.length; nth++) {
        const fractionOfGroup = (nth * GOLDEN_RATIO) % 1;
        const at = Math.floor((nth + fractionOfGroup) * step);
        values.push({ value: parts[at], weight: weight * step });
      }
    }
    return { size, isWhole: true };
  } catch {
    // A proxy can throw, or run into the loop guard.
    return { size };
  }
}

/** Yields the elements, keys and values that an object contains. */
function* partsOf(value: object): Generator<unknown> {
  if (value instanceof Map) yield* Map.prototype.keys.call(value);
  if (value instanceof Map) yield* Map.prototype.values.call(value);
  if (value instanceof Set) yield* Set.prototype.values.call(value);
  if (ArrayBuffer.isView(value)) return;
  const isList = Array.isArray(value);
  for (const key of isList ? Array.prototype.keys.call(value) : Object.keys(value)) {
    // An object can be a table, whose names are data.
    if (!isList) yield key;
    yield Object.getOwnPropertyDescriptor(value, key)?.value;
  }
}
