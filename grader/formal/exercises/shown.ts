/** Prints inputs, values and states for a report. Lines that start with a space keep their layout. */

import { shortened } from '../../run/shortened.ts';
import { at, field, nameOf } from '../conformance/values.ts';
import type { Place } from '../tla/error.ts';
import { inOrder } from '../tla/values/order.ts';
import { show } from '../tla/values/print.ts';
import { modelValueOf, textOf } from '../tla/values/table.ts';
import { FiniteSet, Func, isTuple, type Value } from '../tla/values/value.ts';
import type { SpecRun } from './spec-run.ts';

const LINE_MAX = 300;

/** Fields of a snapshot that are long and rarely matter. */
const DETAILS = ['data', 'servers'];

export function isRecord(value: Value): value is Func {
  return value instanceof Func && value.domain.form === 'record';
}

export function fieldNames(value: Func): string[] {
  return inOrder(value.domain).map(nameOf);
}

/** A value in TLA+ syntax, but shorter: it has a snapshot's details only if they are among the `words`. */
export function sketched(value: Value, words: ReadonlySet<string>): string {
  const all = (values: readonly Value[]) => values.map((one) => sketched(one, words)).join(', ');
  if (value instanceof FiniteSet) return `{${all(inOrder(value))}}`;
  if (isTuple(value)) return `<<${all(value.values)}>>`;
  if (!isRecord(value)) return show(value);
  const names = fieldNames(value).filter((name) => !DETAILS.includes(name) || words.has(name));
  const fields = names.map((name) => `${name} |-> ${sketched(field(value, name), words)}`);
  const rest = names.length < value.values.length ? ['...'] : [];
  return entryText(value) ?? `[${[...fields, ...rest].join(', ')}]`;
}

/** `(term 2: v1)` for an entry; `null` for any other record. */
function entryText(value: Func): string | null {
  if (fieldNames(value).join() !== 'payload,term') return null;
  const payload = field(value, 'payload');
  if (!isRecord(payload)) return null;
  const content = ['command', 'servers'].find((name) => payload.domain.has(textOf(name)));
  const text = content === undefined ? 'no-op' : show(field(payload, content));
  return `(term ${show(field(value, 'term'))}: ${text})`;
}

/** Lines of the form `name = value`, with the signs below each other. */
export function table(rows: readonly (readonly [name: string, value: string])[]): string[] {
  const width = Math.max(...rows.map(([name]) => name.length));
  return rows.map(([name, value]) => shortened(`  ${name.padEnd(width)} = ${value}`, LINE_MAX));
}

/** The variables of a run's last state that a formula names. */
export function stateLines(
  run: SpecRun,
  variables: readonly string[],
  words: ReadonlySet<string>,
): string[] {
  const named = variables.filter((name) => words.has(name));
  const printed = (value: Value): string => sketched(value, words);
  const rows = named.flatMap((name): [string, string][] => {
    const value = run.variable(name);
    if (name === 'messages') {
      return run.network.length === 0
        ? [[name, '{}']]
        : run.network.map((m) => ['a message', printed(m)]);
    }
    if (name === 'snapshot' && run.cast.every((id) => isEmptySnapshot(at(value, modelValueOf(id)))))
      return [];
    if (isTuple(value)) return [[name, printed(value)]];
    return run.cast.map((id) => [`${name}[${id}]`, printed(at(value, modelValueOf(id)))]);
  });
  return rows.length === 0 ? [] : table(rows);
}

function isEmptySnapshot(snapshot: Value): boolean {
  return field(snapshot, 'lastIncludedIndex') === 0;
}

/** A line of the module, and a mark below a place in it. */
export function quoted(text: string, { line, column, length = 1 }: Place): string[] {
  const code = (text.split('\n')[line - 1] ?? '').replace(/\p{Cc}|\p{Cf}/gu, ' ').trimEnd();
  if (code === '' || code.length > LINE_MAX) return [];
  const marks = '^'.repeat(Math.max(1, Math.min(length, code.length - column + 1)));
  return [
    `  ${line} | ${code}`,
    `  ${' '.repeat(`${line}`.length)} | ${' '.repeat(column - 1)}${marks}`,
  ];
}
