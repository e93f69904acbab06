/** The first difference between two JSON values. */
import { isRecord } from '../base/objects.ts';

export interface JsonDifference {
  /** The path of the field, such as `state.votedFor` or `effects[1].message.term`. */
  readonly field: string;
  /** `undefined` if the field was missing. */
  readonly was: unknown;
  readonly is: unknown;
}

/**
 * Returns the innermost field that differs; `null` if the values are equal. For two messages that differ in their term,
 * this is `term`. Field order is ignored, as it is in the hash of a run.
 */
export function firstDifference(was: unknown, is: unknown): JsonDifference | null {
  if (was === is) return null;
  if (Array.isArray(was) && Array.isArray(is)) return inLists(was, is);
  if (isRecord(was) && isRecord(is)) return inRecords(was, is);
  return { field: '', was, is };
}

function inLists(was: readonly unknown[], is: readonly unknown[]): JsonDifference | null {
  for (let place = 0; place < Math.max(was.length, is.length); place += 1) {
    const found = firstDifference(was[place], is[place]);
    if (found !== null) return within(`[${place}]`, found);
  }
  return null;
}

function inRecords(was: JsonRecord, is: JsonRecord): JsonDifference | null {
  for (const name in was) {
    const found = firstDifference(was[name], is[name]);
    if (found !== null) return within(name, found);
  }
  for (const name in is) {
    if (!Object.hasOwn(was, name) && is[name] !== undefined)
      return { field: name, was: undefined, is: is[name] };
  }
  return null;
}

/** Puts the name of the enclosing field, or an index such as `[1]`, in front of the path of a difference. */
function within(outer: string, { field, was, is }: JsonDifference): JsonDifference {
  const joint = field === '' || field.startsWith('[') ? '' : '.';
  return { field: `${outer}${joint}${field}`, was, is };
}

type JsonRecord = Readonly<Record<string, unknown>>;
