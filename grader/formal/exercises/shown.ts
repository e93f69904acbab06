/**
 * Prints inputs, values and states for the reports of lab 2S.
 *
 * Whole states would be too long, so several functions get `words`: the names of the variables and fields that matter,
 * mostly those in the student's formula. Tables and quoted code are indented, which tells the report not to wrap them.
 */

import type { ServerId } from '../../../skeleton/contract/index.ts';
import { shortened } from '../../base/text/shortened.ts';
import { at, field, nameOf } from '../conformance/values.ts';
import type { Place } from '../tla/error.ts';
import { inOrder } from '../tla/values/order.ts';
import { show } from '../tla/values/print.ts';
import { internText, modelValueOf } from '../tla/values/table.ts';
import { FiniteSet, Func, isTuple, type Value } from '../tla/values/value.ts';
import { type TrialSize, USUAL } from './sizes.ts';

/** A state of the cluster, such as the last one of a run. */
export interface ShownState {
  /** The servers that matter. */
  readonly cast: readonly ServerId[];
  readonly network: readonly Value[];
  variable(name: string): Value;
}

const LINE_MAX = 300;
/** This many equal items in a row are abbreviated. */
const REPEATS_MIN = 8;

/** Fields of a snapshot that are long and rarely matter. */
const DETAILS = ['data', 'servers'];

export function isRecord(value: Value): value is Func {
  return value instanceof Func && value.domain.form === 'record';
}

export function fieldNames(value: Func): string[] {
  return inOrder(value.domain).map(nameOf);
}

/**
 * Prints a value in TLA+ syntax, but shorter. It abbreviates entries and repetitions, and leaves out a snapshot's
 * `data` and `servers` unless they are among the `words`.
 */
export function sketched(value: Value, words: ReadonlySet<string>): string {
  const all = (values: readonly Value[]) => values.map((one) => sketched(one, words)).join(', ');
  if (value instanceof FiniteSet) return `{${all(inOrder(value))}}`;
  if (isTuple(value)) return `<<${abbreviated(value.values, words).join(', ')}>>`;
  if (!isRecord(value)) return show(value);
  const names = fieldNames(value).filter((name) => !DETAILS.includes(name) || words.has(name));
  const fields = names.map((name) => `${name} |-> ${sketched(field(value, name), words)}`);
  const rest = names.length < value.values.length ? ['...'] : [];
  return entryText(value) ?? `[${[...fields, ...rest].join(', ')}]`;
}

/** The items of a sequence, with `9 times x` for a row of equal ones. */
function abbreviated(values: readonly Value[], words: ReadonlySet<string>): string[] {
  // The first item of each row of equal ones.
  const starts = values.flatMap((value, at) => (value === values[at - 1] ? [] : [{ value, at }]));
  return starts.flatMap(({ value, at }, row) => {
    const count = (starts[row + 1]?.at ?? values.length) - at;
    const text = sketched(value, words);
    return count < REPEATS_MIN ? Array<string>(count).fill(text) : [`${count} times ${text}`];
  });
}

/** `(term 2: v1)` for an entry; `null` for any other record. */
function entryText(value: Func): string | null {
  if (fieldNames(value).join() !== 'payload,term') return null;
  const payload = field(value, 'payload');
  if (!isRecord(payload)) return null;
  const content = ['command', 'servers'].find((name) => payload.domain.has(internText(name)));
  const text = content === undefined ? 'no-op' : show(field(payload, content));
  return `(term ${show(field(value, 'term'))}: ${text})`;
}

/** Lines of the form `name = value`, with their equals signs aligned. */
export function table(rows: readonly (readonly [name: string, value: string])[]): string[] {
  const width = Math.max(...rows.map(([name]) => name.length));
  return rows.map(([name, value]) => shortened(`  ${name.padEnd(width)} = ${value}`, LINE_MAX));
}

/** A line that tells the number of servers, if it is not the usual five. */
export function serverLines({ servers }: TrialSize): string[] {
  return servers === USUAL.servers ? [] : [`Here, Server has ${servers.length} members.`];
}

/**
 * Prints the variables of a state that are among the `words`, with a line for each server or message. Snapshots are
 * left out if no server has one.
 */
export function stateLines(
  state: ShownState,
  variables: readonly string[],
  words: ReadonlySet<string>,
): string[] {
  const named = variables.filter((name) => words.has(name));
  const printed = (value: Value): string => sketched(value, words);
  const rows = named.flatMap((name): [string, string][] => {
    const value = state.variable(name);
    if (name === 'messages') {
      return state.network.length === 0
        ? [[name, '{}']]
        : state.network.map((m) => ['a message', printed(m)]);
    }
    const ofServer = (id: ServerId): Value => at(value, modelValueOf(id));
    if (name === 'snapshot' && state.cast.every((id) => isEmptySnapshot(ofServer(id)))) return [];
    // A sequence, such as `committed`, belongs to the whole cluster. Any other variable has a value for each server.
    if (isTuple(value)) return [[name, printed(value)]];
    return state.cast.map((id) => [`${name}[${id}]`, printed(ofServer(id))]);
  });
  return rows.length === 0 ? [] : table(rows);
}

function isEmptySnapshot(snapshot: Value): boolean {
  return field(snapshot, 'lastIncludedIndex') === 0;
}

/** A control character or an invisible format character. */
const UNPRINTABLE = /\p{Cc}|\p{Cf}/gu;

/** A line of the module, and a mark below a place in it. */
export function quoted(text: string, { line, column, length = 1 }: Place): string[] {
  const code = (text.split('\n')[line - 1] ?? '').replace(UNPRINTABLE, ' ').trimEnd();
  if (code === '' || code.length > LINE_MAX) return [];
  const marks = '^'.repeat(Math.max(1, Math.min(length, code.length - column + 1)));
  return [
    `  ${line} | ${code}`,
    `  ${' '.repeat(`${line}`.length)} | ${' '.repeat(column - 1)}${marks}`,
  ];
}
