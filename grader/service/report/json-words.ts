/** The data of a submission as short texts. Its packets, commands and states can have any shape. */

import type { Operation } from '../../../skeleton/contract/service.ts';
import { isObject, isRecord } from '../../base/objects.ts';
import { shortened } from '../../base/text/shortened.ts';
import { sameJson } from '../../trace/json.ts';
import { operationText, valueText } from './call-words.ts';

type DataFields = Readonly<Record<string, unknown>>;

/** The maximum length of a value, of each side of a change, and of an item that a list gains or loses. */
const DATA_MAX = 110;
const SIDE_MAX = 44;
const ITEM_MAX = 64;
/** A key that code can write without quotes, such as `sessions`. */
const NAME = /^[A-Za-z_$][\w$]*$/;

/** A value as code would have it, with operations as calls: `{number: 1, operation: get("x")}`. */
export function dataText(value: unknown, most = DATA_MAX): string {
  return shortened(startOf(value, most), most);
}

/** Formats a value, but may stop after `room` characters, because a state can be large. */
function startOf(value: unknown, room: number): string {
  if (typeof value === 'string') return valueText(value);
  if (isOperation(value)) return operationText(value);
  if (typeof value !== 'object' || value === null) return `${value ?? null}`;
  const isList = Array.isArray(value);
  let text = '';
  for (const [name, item] of Object.entries(value)) {
    if (text.length >= room) break;
    const label = isList ? '' : `${NAME.test(name) ? name : valueText(name)}: `;
    const separator = text === '' ? '' : ', ';
    text += `${separator}${label}${startOf(item, room - text.length - 1)}`;
  }
  return isList ? `[${text}]` : `{${text}}`;
}

/** True for an operation without further fields. Printing one as `get("x")` would hide those fields. */
function isOperation(value: unknown): value is Operation {
  if (!isRecord(value)) return false;
  const { type, key, value: written, expected, ...others } = value;
  if (typeof key !== 'string' || Object.keys(others).length > 0) return false;
  switch (type) {
    case 'get':
    case 'delete':
      return written === undefined && expected === undefined;
    case 'put':
    case 'append':
      return typeof written === 'string' && expected === undefined;
    case 'cas':
      return typeof written === 'string' && (expected === null || typeof expected === 'string');
    default:
      return false;
  }
}

/** The operations inside a command or a packet. Only pictures and reports use them. */
export function operationsIn(value: unknown): readonly Operation[] {
  if (isOperation(value)) return [value];
  return isObject(value) ? Object.values(value).flatMap(operationsIn) : [];
}

/** A text for each innermost difference between two states: `replicated.data.x: none → "a"`. */
export function stateChanges(before: unknown, after: unknown, path = ''): readonly string[] {
  if (sameJson(before, after)) return [];
  const label = path || 'state';
  const [old, now] = [fieldsOf(before), fieldsOf(after)];
  if (old === null || now === null) {
    const isShortened = [before, after].some((side) => sideText(side).endsWith('…'));
    if (isShortened && Array.isArray(before) && Array.isArray(after)) {
      return listChanges(before, after, label);
    }
    return [`${label}: ${sideText(before)} → ${sideText(after)}`];
  }
  const changes = [...new Set([...old.keys(), ...now.keys()])].flatMap((name) => {
    const dot = path === '' ? '' : '.';
    const inner = NAME.test(name) ? `${dot}${name}` : `[${valueText(name)}]`;
    return stateChanges(old.get(name), now.get(name), path + inner);
  });
  return changes.length > 0 ? changes : [`${label}: the same pairs, in another order`];
}

/**
 * Describes the changes of a list that is too long to show. If one item was replaced in its place, it describes the
 * changes inside that item. Otherwise it names the items that were removed and added.
 */
function listChanges(
  before: readonly unknown[],
  after: readonly unknown[],
  path: string,
): readonly string[] {
  const [lost, gained] = [missingFrom(after, before), missingFrom(before, after)];
  const place = before.indexOf(lost[0]);
  if (lost.length === 1 && gained.length === 1 && after[place] === gained[0]) {
    return stateChanges(lost[0], gained[0], `${path}[${place}]`);
  }
  const changes = [
    ...lost.map((item) => `${path} loses ${dataText(item, ITEM_MAX)}`),
    ...gained.map((item) => `${path} gains ${dataText(item, ITEM_MAX)}`),
  ];
  return changes.length > 0 ? changes : [`${path}: the same items, in another order`];
}

/** The items that a list lacks. An item that occurs twice must be in the list twice. */
function missingFrom(list: readonly unknown[], items: readonly unknown[]): readonly unknown[] {
  const unmatched = [...list];
  return items.filter((item) => {
    const place = unmatched.findIndex((other) => sameJson(other, item));
    if (place >= 0) unmatched.splice(place, 1);
    return place < 0;
  });
}

function sideText(value: unknown): string {
  return value === undefined ? 'none' : dataText(value, SIDE_MAX);
}

/** The fields of an object, or the pairs of the skeleton's `JsonMap`; `null` for other values. */
function fieldsOf(value: unknown): ReadonlyMap<string, unknown> | null {
  const pairs = pairsIn(value);
  if (pairs === null) return isRecord(value) ? new Map(Object.entries(value)) : null;
  const map = new Map(pairs);
  // A list of pairs in which a key occurs twice is no map.
  return map.size === pairs.length ? map : null;
}

/**
 * Returns the `[key, value]` pairs of a `JsonMap` from the skeleton; `null` for other values. A small map is a list of
 * pairs. A large one is a branch, `{ size, parts }`, whose parts are maps again.
 */
export function pairsIn(value: unknown): readonly (readonly [string, unknown])[] | null {
  if (Array.isArray(value)) return value.every(isPair) ? value : null;
  if (!isRecord(value) || !isBranch(value)) return null;
  const parts = value.parts.map(pairsIn);
  return parts.includes(null) ? null : parts.flatMap((part) => part ?? []);
}

function isPair(value: unknown): value is readonly [string, unknown] {
  return Array.isArray(value) && value.length === 2 && typeof value[0] === 'string';
}

function isBranch(value: DataFields): value is { readonly parts: readonly unknown[] } {
  return Array.isArray(value['parts']) && Object.keys(value).sort().join() === 'parts,size';
}
