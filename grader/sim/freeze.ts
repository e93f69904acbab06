/** Checks and freezes only the new parts of a value, so that a step costs the same for a large store as for a small one. */
import { json } from './field.ts';
import { freezeJson, isPlain } from './json.ts';

/** Below this depth, nothing is skipped. So `freezeJson` gets to see a value that contains itself. */
const SHARED_DEPTH = 64;

/**
 * Requires JSON, and freezes it.
 *
 * @param known - Frozen JSON, such as the state before. A part that is at the same place in both is skipped.
 * @throws `WrongShape` with the path of the part that is not JSON.
 */
export function freezeChanges(path: string, value: unknown, known: unknown): void {
  if (!freezeNew(value, known, 0)) json(path, value);
}

function freezeNew(value: unknown, known: unknown, depth: number): boolean {
  if (typeof value !== 'object' || value === null) return freezeJson(value);
  if (value === known) return true;
  if (typeof known !== 'object' || known === null || depth > SHARED_DEPTH) {
    return freezeJson(value, depth);
  }
  if (Array.isArray(value)) {
    if (!Array.isArray(known)) return freezeJson(value, depth);
    for (let at = 0; at < value.length; at++) {
      if (!freezeNew(value[at], known[at], depth + 1)) return false;
    }
  } else {
    if (!isPlain(value)) return false;
    const [fields, old] = [value as Record<string, unknown>, known as Record<string, unknown>];
    for (const key in fields) if (!freezeNew(fields[key], old[key], depth + 1)) return false;
  }
  Object.freeze(value);
  return true;
}
