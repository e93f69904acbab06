/**
 * Shortens the steps of a real server for the page that shows the cluster. Each step goes there as a line of a trace,
 * and its size must not depend on the values in the store. A leader may repeat its whole log or snapshot in every step.
 */

import type { ServerState } from '../../skeleton/contract/index.ts';
import { isRecord } from '../base/objects.ts';
import { STATE_FIELDS } from '../sim/shape.ts';
import type { EventLine } from '../trace/lines.ts';
import { isEmptyCommand, NO_OP, requestsIn } from './short-commands.ts';

/** The approximate number of characters that remain of a value. */
const VALUE_MAX = 100;
/** The number of entries that remain of a message. `cluster-view.tsx` tells the user. */
const ENTRIES_MAX = 64;

/** The name for a part that no field holds, such as an item of a list. No special rule applies to it. */
const NO_FIELD = '';

/** A cache of shortened payloads and snapshots, because a leader sends each of them many times. */
const shortForms = new WeakMap<object, unknown>();

/**
 * Shortens the fields that the student has added to the state, beyond those of the contract.
 *
 * A field that `before` had, and that is now gone, becomes `null`. A line normally has only the changes of a state. It
 * cannot express a removed field, and would have the whole state with its log instead.
 */
export function shortState<State extends object>(state: State, before: ServerState | null): State {
  const added = Object.keys({ ...before, ...state }).filter((name) => !STATE_FIELDS.includes(name));
  const short = added.map((name) => [name, shortValue(Reflect.get(state, name) ?? null)]);
  return added.length === 0 ? state : { ...state, ...Object.fromEntries(short) };
}

/** Shortens the commands, snapshots and messages in a line. */
export function shortLine(line: EventLine): EventLine {
  return shortPart(line, NO_FIELD) as EventLine;
}

/** Shortens a part of a line, at any depth. `name` is the field that holds the part, and decides how. */
function shortPart(part: unknown, name: string): unknown {
  // The `data` of a snapshot and the `body` of a custom message can be any JSON.
  if (name === 'data' || name === 'body') return shortValue(part);
  if (name === 'command') {
    if (isEmptyCommand(part)) return NO_OP;
    const requests = requestsIn(part).slice(0, VALUE_MAX).map(shortValue);
    return shortValue(requests.length === 0 ? part : requests.join(', '));
  }
  if (Array.isArray(part)) return part.map((item) => shortPart(item, NO_FIELD));
  if (!isRecord(part)) return part;
  // As a no-op, an empty command leaves the last real one in the column of the state machine.
  const isEmptyPayload = part['kind'] === 'command' && isEmptyCommand(part['command']);
  if (name === 'payload' && isEmptyPayload) return { kind: 'noop' };
  if (name === 'payload' || name === 'snapshot') {
    if (!shortForms.has(part)) shortForms.set(part, shortPart(part, NO_FIELD));
    return shortForms.get(part);
  }
  const short: Record<string, unknown> = { ...part };
  const { entries } = part;
  if (name === 'message' && Array.isArray(entries))
    short['entries'] = entries.slice(0, ENTRIES_MAX);
  for (const field in short) short[field] = shortPart(short[field], field);
  return short;
}

/** Returns about the first {@link VALUE_MAX} characters of a JSON value. An ellipsis stands for the rest. */
function shortValue(value: unknown): unknown {
  // The characters that are left for the whole value. Each part costs one, and a string also its length.
  let room = VALUE_MAX;
  const shorten = (part: unknown): unknown => {
    room -= 1;
    if (typeof part === 'string') {
      const kept = part.slice(0, Math.max(room, 0));
      room -= kept.length;
      return kept.length < part.length ? `${kept}…` : part;
    }
    if (typeof part !== 'object' || part === null) return part;
    const isList = Array.isArray(part);
    const fields: (readonly [unknown, unknown])[] = [];
    for (const key of isList ? part.keys() : Object.keys(part)) {
      if (room <= 0) {
        fields.push(['…', '…']);
        break;
      }
      fields.push([shorten(key), shorten(Reflect.get(part, key))]);
    }
    return isList ? fields.map(([, item]) => item) : Object.fromEntries(fields);
  };
  return shorten(value);
}
