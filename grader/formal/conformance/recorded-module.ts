/**
 * Writes a recorded run as the TLA+ module `RecordedSteps`. With `TraceRun.tla`, the model checker TLC can then check
 * the run against the specification, independently of the kit's own checker.
 *
 * Each set, record and sequence gets one definition, such as `v7 == <<v3, v5>>`, because the logs of a run share most
 * of their entries. Servers and commands are strings, so they need no declaration.
 */
import { isExtended } from '../../trace/administrator.ts';
import { FiniteSet, Func, ModelValue, Text, type Value } from '../tla/values/value.ts';
import { NIL } from './messages.ts';
import { type RecordedRun, RunReader } from './run-reader.ts';
import { nameOf, record, set } from './values.ts';

/** The module `RecordedSteps`. */
export interface RecordedModule {
  readonly text: string;
  /** The event number of each step. */
  readonly events: readonly number[];
}

export function recordedModule(recorded: RecordedRun): RecordedModule {
  const reader = new RunReader(recorded);
  const writer = new Writer();
  const steps: string[] = [];
  const events: number[] = [];
  let servers = '{}';
  for (const event of recorded.events) {
    const read = reader.read(event);
    if (read === null) continue;
    const { action, query, applied, crashed } = read.step;
    servers = writer.write(query.servers);
    const fieldsOfQuery = record({ ...query, sent: set(query.sent), holds: false });
    // The override "Acknowledged" names no mistake. It makes `Trace.tla` also accept two kinds of safe step: a leader
    // commits late, or knows the matchIndex of a server that it adds.
    const fields = [
      `action |-> ${JSON.stringify(action ?? 'Custom')}`,
      `query |-> [override |-> "Acknowledged", ${writer.fields(fieldsOfQuery).join(', ')}]`,
      `applied |-> ${writer.write(applied)}`,
      `crashed |-> ${crashed ? 'TRUE' : 'FALSE'}`,
    ];
    steps.push(writer.define(`[${fields.join(', ')}]`));
    events.push(event.n);
  }
  const lines = [
    '---- MODULE RecordedSteps ----',
    `EXTENDS ${isExtended(recorded.run) ? 'TraceExtended' : 'Trace'}, TLC`,
    ...writer.lines,
    `RunServers == ${servers}`,
    `Steps == <<${steps.join(', ')}>>`,
    '====',
    '',
  ];
  return { text: lines.join('\n'), events };
}

/** Matches a line of `Trace.cfg` such as `    Server <- TraceServers`, and captures the part before the arrow. */
const SET_CONSTANT = /^( {4}(?:Server|InitialServers|Value)) <- \w+$/gm;

/**
 * Turns the text of `Trace.cfg`, which checks one step, into a configuration that checks a whole run. A step that is
 * not allowed then shows as a deadlock.
 */
export function runConfig(traceConfig: string, run: 'Run' | 'ExtendedRun'): string {
  return traceConfig
    .replace('INIT TraceInit', `INIT ${run}Init`)
    .replace(/^NEXT \w+/m, `NEXT ${run}Next`)
    .replace('CHECK_DEADLOCK FALSE', 'CHECK_DEADLOCK TRUE')
    .replaceAll(SET_CONSTANT, '$1 <- RunServers');
}

class Writer {
  /** The definitions, in dependency order. */
  readonly lines: string[] = [];
  readonly #names = new Map<Value, string>();

  /** A value as an expression. */
  write(value: Value): string {
    if (typeof value === 'number') return String(value);
    if (typeof value === 'boolean') return value ? 'TRUE' : 'FALSE';
    if (value === NIL) return 'Nil';
    if (value instanceof ModelValue) return stringOf(value.name);
    if (value instanceof Text) return stringOf(value.text);
    let name = this.#names.get(value);
    if (name === undefined) {
      name = this.define(this.#compound(value));
      this.#names.set(value, name);
    }
    return name;
  }

  /** Gives an expression a name. */
  define(expression: string): string {
    const name = `v${this.lines.length + 1}`;
    this.lines.push(`${name} == ${expression}`);
    return name;
  }

  /** The fields of a record, as expressions. */
  fields(value: Func): string[] {
    return value.domain.elements.map((key, place) => {
      return `${nameOf(key)} |-> ${this.write(value.values[place] ?? NIL)}`;
    });
  }

  #compound(value: Value): string {
    if (value instanceof FiniteSet) return `{${this.#all(value.elements)}}`;
    if (!(value instanceof Func)) throw new Error('there is no such value');
    const { domain, values } = value;
    if (domain.form === 'tuple') return `<<${this.#all(values)}>>`;
    if (domain.form === 'record') return `[${this.fields(value).join(', ')}]`;
    const pairs = domain.elements.map((key, place) => {
      return `${this.write(key)} :> ${this.write(values[place] ?? NIL)}`;
    });
    return `(${pairs.join(' @@ ')})`;
  }

  #all(values: readonly Value[]): string {
    return values.map((each) => this.write(each)).join(', ');
  }
}

const NOT_PRINTABLE_ASCII = /[^ -~]/g;

/** Returns a TLA+ string literal, with non-ASCII characters escaped. */
function stringOf(text: string): string {
  const plain = text.replace(
    NOT_PRINTABLE_ASCII,
    (character) => `U+${character.codePointAt(0)?.toString(16)};`,
  );
  return `"${plain.replace(/["\\]/g, (character) => `\\${character}`)}"`;
}
