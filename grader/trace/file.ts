/**
 * Trace files: JSON Lines with the schema trace.schema.json.
 *
 * The first line is a header, the last line holds the hash of the run, and each line between them is an event.
 *
 * @module
 */
import type { ValidateFunction } from 'ajv';
import { Ajv2020 } from 'ajv/dist/2020.js';
import type { RunEnding, RunInfo, TraceEvent } from './event.ts';
import { RunHash } from './hash.ts';
import {
  type EndLine,
  headerOf,
  LineReader,
  LineWriter,
  type Recorded,
  type TraceLine,
} from './lines.ts';
import { OWN_SCHEMA } from './schemas.ts';
import schema from './trace.schema.json' with { type: 'json' };

export type { Recorded };

/** A run from a file. */
export interface Trace extends Recorded {
  /** The hash in the end line. */
  readonly hash: string;
}

/** Thrown for a file that is not a valid trace. The message names the line and the field. */
export class TraceError extends Error {
  override readonly name = 'TraceError';
  /** The number of the line, from 1. */
  readonly line: number;

  constructor(line: number, text: string) {
    super(`trace line ${line}: ${text}`);
    this.line = line;
  }
}

/**
 * Returns the lines of a trace file, without newlines.
 *
 * @param ended - The result of the run, if it is known.
 */
export function* toLines(
  run: RunInfo,
  events: Iterable<TraceEvent>,
  ended: RunEnding | null = null,
): Generator<string> {
  yield JSON.stringify(headerOf(run));

  const writer = new LineWriter();
  const hash = new RunHash();
  let count = 0;
  for (const event of events) {
    hash.add(event);
    count += 1;
    yield JSON.stringify(writer.lineOf(event));
  }
  const end: EndLine = { kind: 'end', events: count, hash: hash.digest() };
  if (ended === null) {
    yield JSON.stringify(end);
  } else {
    const { verdict, rule, text, since } = ended;
    yield JSON.stringify({ ...end, verdict, rule, text, since } satisfies EndLine);
  }
}

/** Returns the text of a trace file, without a trailing newline. */
export function traceText({ run, events, ended }: Recorded): string {
  return [...toLines(run, events, ended)].join('\n');
}

/**
 * Reads and validates a trace file: each line against the schema, then the number of events and the hash.
 *
 * @throws {@link TraceError}
 */
export function readTrace(text: string): Trace {
  const lines = text.replace(/^\uFEFF/, '').split('\n');
  while (lines.at(-1)?.trim() === '') lines.pop();
  const parser = new TraceParser();
  const events = lines.flatMap((line) => parser.add(line) ?? []);
  const trace = { ...parser.finish(), events };
  const hash = new RunHash();
  for (const event of events) hash.add(event);
  if (hash.digest() === trace.hash) return trace;
  throw new TraceError(lines.length, '`hash` does not match the events: the file was changed');
}

/**
 * Validates a trace line by line, without keeping its events. It does not compare the hash. Its methods throw a
 * {@link TraceError} for an invalid trace.
 */
export class TraceParser {
  readonly #reader = new LineReader();
  #lines = 0;

  /** Available after the first line. */
  get run(): RunInfo {
    return this.#reader.recorded().run;
  }

  /** Returns the event in the next line, or `null` for the header and the end. */
  add(text: string): TraceEvent | null {
    const number = ++this.#lines;
    const line = parseLine(text, number);
    if ((line.kind === 'header') !== (number === 1)) {
      throw new TraceError(number, 'line 1 must be the header, and there must be only one header');
    }
    if (this.#reader.end !== null) throw new TraceError(number, 'there are lines after the end');
    try {
      this.#reader.add(line);
    } catch (error) {
      throw new TraceError(number, error instanceof Error ? error.message : '');
    }
    return this.#reader.events.pop() ?? null;
  }

  /** Checks that the trace is complete. */
  finish(): Omit<Trace, 'events'> {
    const [{ end }, lines] = [this.#reader, this.#lines];
    if (lines === 0) throw new TraceError(1, 'the file is empty');
    if (end === null)
      throw new TraceError(lines, 'the file is incomplete; its last line is missing');
    const events = lines - 2;
    if (end.events !== events) {
      throw new TraceError(lines, `\`events\` is ${end.events}, but the file has ${events} events`);
    }
    return { ...this.#reader.recorded(), hash: end.hash };
  }
}

function parseLine(text: string, number: number): TraceLine {
  let value: unknown;
  try {
    value = JSON.parse(text);
  } catch {
    // The text of this error depends on the version of Node.js.
    throw new TraceError(number, 'not valid JSON: the file was changed or cut off');
  }
  const validate = lineValidator();
  if (validate(value)) return value;
  throw new TraceError(number, complaint(validate.errors ?? []));
}

let compiled: ValidateFunction<TraceLine> | null = null;

/** Compiles the schema on first use, because most commands read no trace. */
function lineValidator(): ValidateFunction<TraceLine> {
  compiled ??= new Ajv2020({ ...OWN_SCHEMA, discriminator: true }).compile<TraceLine>(schema);
  return compiled;
}

/** The fields of Ajv's errors that messages use. The package has no types of Ajv. */
export interface SchemaError {
  readonly keyword: string;
  readonly instancePath: string;
  readonly params: Readonly<Record<string, unknown>>;
  readonly message?: string;
}

/**
 * Returns the first error in words.
 *
 * @param whole - The name of the checked value in the message, for example `the schedule`.
 */
export function complaint(errors: readonly SchemaError[], whole = 'the line'): string {
  const [error] = errors;
  if (error === undefined) return `${whole} does not match the schema`;
  const field = error.instancePath === '' ? whole : fieldName(error.instancePath);
  const param = (name: string): unknown => error.params[name];
  switch (error.keyword) {
    case 'required':
      return `${field} has no field \`${String(param('missingProperty'))}\``;
    case 'additionalProperties':
      return `${field} has an unknown field \`${String(param('additionalProperty'))}\``;
    case 'discriminator':
      return `${field} has an unknown \`${String(param('tag'))}\`: ${JSON.stringify(param('tagValue'))}`;
    case 'enum':
      return `${field} must be one of ${JSON.stringify(param('allowedValues'))}`;
    case 'const':
      return `${field} must be ${JSON.stringify(param('allowedValue'))}`;
    default:
      return `${field} ${error.message ?? 'does not match the schema'}`;
  }
}

/** Returns `effects[0].message.term` for `/effects/0/message/term`. */
function fieldName(pointer: string): string {
  const path = pointer
    .slice(1)
    .split('/')
    .map((part) => part.replaceAll('~1', '/').replaceAll('~0', '~'))
    .reduce((name, part) => (/^\d+$/.test(part) ? `${name}[${part}]` : `${name}.${part}`));
  return `\`${path}\``;
}
