/** The checks that the traces of a Raft and of a service share, and their errors. */
import type { SchemaObject } from 'ajv';
import { Ajv2020 } from 'ajv/dist/2020.js';
import { isDeeperThan } from '../base/objects.ts';
import { OWN_SCHEMA } from './schemas.ts';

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

export const AFTER_THE_END = 'there are lines after the end';
export const WRONG_HASH = '`hash` does not match the events: the file was changed';

interface Counted {
  readonly kind: 'end';
  readonly events: number;
  readonly hash: string;
}

/** The levels of nesting in a line. A handler's result can have 200, and far more would overflow the stack. */
const NESTING_MAX = 300;

/** Compiles each schema once, on first use, because most commands read no trace. */
let ajv: Ajv2020 | null = null;

/** Validates the lines of a trace in order, and passes them to a reader. Its methods throw a {@link TraceError}. */
export class LineValidator<Line extends { readonly kind: string }> {
  readonly #schema: SchemaObject;
  readonly #reader: { add(line: Line): void };
  #lines = 0;
  #end: Counted | null = null;

  constructor(schema: object, reader: { add(line: Line): void }) {
    this.#schema = schema;
    this.#reader = reader;
  }

  add(text: string): Line {
    this.#lines += 1;
    const line = this.#parse(text);
    const isHeader = line.kind === 'header';
    const isFirst = this.#lines === 1;
    if (isHeader !== isFirst) {
      this.refuse('line 1 must be the header, and there must be only one header');
    }
    if (this.#end !== null) this.refuse(AFTER_THE_END);
    try {
      this.#reader.add(line);
    } catch (error) {
      this.refuse(error instanceof Error ? error.message : '');
    }
    if (isEnd(line)) this.#end = line;
    return line;
  }

  /** Checks that the trace is complete. Returns the hash in its end line. */
  finish(): string {
    if (this.#lines === 0) throw new TraceError(1, 'the file is empty');
    if (this.#end === null) this.refuse('the file is incomplete; its last line is missing');
    const { events, hash } = this.#end;
    // Every line but the header and the end is an event.
    const found = this.#lines - 2;
    if (events !== found) this.refuse(`\`events\` is ${events}, but the file has ${found} events`);
    return hash;
  }

  /** Throws an error about the latest line. */
  refuse(problem: string): never {
    throw new TraceError(this.#lines, problem);
  }

  #parse(text: string): Line {
    let value: unknown;
    try {
      value = JSON.parse(text);
    } catch {
      // The text of this error depends on the version of Node.js.
      this.refuse('not valid JSON: the file was changed or cut off');
    }
    if (isDeeperThan(value, NESTING_MAX)) {
      this.refuse(
        `it has more than ${NESTING_MAX} levels of nesting, which no run has. Record the run again`,
      );
    }
    ajv ??= new Ajv2020({ ...OWN_SCHEMA, discriminator: true });
    const validate = ajv.compile<Line>(this.#schema);
    return validate(value) ? value : this.refuse(complaint(validate.errors ?? []));
  }
}

function isEnd(line: { readonly kind: string }): line is Counted {
  return line.kind === 'end';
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
  // A JSON Pointer escapes `/` as `~1`, and `~` as `~0`. A part with only digits is an index.
  const path = pointer
    .slice(1)
    .split('/')
    .map((part) => part.replaceAll('~1', '/').replaceAll('~0', '~'))
    .reduce((name, part) => (/^\d+$/.test(part) ? `${name}[${part}]` : `${name}.${part}`));
  return `\`${path}\``;
}
