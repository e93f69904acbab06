/**
 * Trace files: JSON Lines with the schema trace.schema.json.
 *
 * The first line is a header, the last line holds the hash of the run, and each line between them is an event.
 *
 * @module
 */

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
import { ruleForTrace } from './rule.ts';
import schema from './trace.schema.json' with { type: 'json' };
import { LineValidator, TraceError, WRONG_HASH } from './validation.ts';

export { complaint, type SchemaError } from './validation.ts';
export { type Recorded, TraceError };

/** A run from a file. */
export interface Trace extends Recorded {
  /** The hash in the end line. */
  readonly hash: string;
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
    const { verdict, text, since } = ended;
    const rule = ended.rule && ruleForTrace(ended.rule);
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
  // Drop a byte order mark, and blank lines at the end.
  const lines = text.replace(/^\uFEFF/, '').split('\n');
  while (lines.at(-1)?.trim() === '') lines.pop();
  const parser = new TraceParser();
  const events = lines.flatMap((line) => parser.add(line) ?? []);
  const trace = { ...parser.finish(), events };
  const hash = new RunHash();
  for (const event of events) hash.add(event);
  if (hash.digest() === trace.hash) return trace;
  throw new TraceError(lines.length, WRONG_HASH);
}

/**
 * Validates a trace line by line, without keeping its events. It does not compare the hash. Its methods throw a
 * {@link TraceError} for an invalid trace.
 */
export class TraceParser {
  readonly #reader = new LineReader();
  readonly #validator = new LineValidator<TraceLine>(schema, this.#reader);

  /** Available after the first line. */
  get run(): RunInfo {
    return this.#reader.recorded().run;
  }

  /** Returns the event in the next line, or `null` for the header and the end. */
  add(text: string): TraceEvent | null {
    // The validator passes the line on to the reader. Taking the event out again leaves the reader's list empty.
    this.#validator.add(text);
    return this.#reader.events.pop() ?? null;
  }

  /** Checks that the trace is complete. */
  finish(): Omit<Trace, 'events'> {
    const hash = this.#validator.finish();
    return { ...this.#reader.recorded(), hash };
  }
}
