/** The errors of a specification, each with its place. */

/** A place in a TLA+ file; lines and columns count from 1. */
export interface Place {
  readonly file: string;
  readonly line: number;
  readonly column: number;
  /** The number of characters, if it is the place of an expression. */
  readonly length?: number;
}

/** `Raft.tla, line 12, column 5`. */
export function placeText({ file, line, column }: Place): string {
  return `${file}, line ${line}, column ${column}`;
}

export interface Complaint {
  readonly at: Place;
  readonly message: string;
  /** Set for the complaints that lab 2S explains further. */
  readonly kind?: 'syntax' | 'undefined' | 'arity';
  /** The name that is undefined, or gets the wrong number of arguments. */
  readonly name?: string;
}

/**
 * A specification cannot be compiled: a syntax error, an unknown name, or an unsupported expression. All such errors
 * are found before the first state is generated.
 */
export class SpecError extends Error {
  readonly complaints: readonly Complaint[];

  constructor(complaints: readonly Complaint[]) {
    super(complaints.map(({ at, message }) => `${placeText(at)}: ${message}`).join('\n'));
    this.name = 'SpecError';
    this.complaints = complaints;
  }
}

/** Returns an error with one complaint. */
export function specError(at: Place, message: string): SpecError {
  return new SpecError([{ at, message }]);
}

/**
 * An expression without a value, such as `<<1, 2>>[3]`. TLA+ does not define what it equals, so the specification must
 * be corrected.
 */
export class ValueError extends Error {
  readonly at: Place;
  /** The message without the place. */
  readonly reason: string;
  /** Set if the expression may have a value, but beyond a limit of the checker. */
  readonly limit: 'recursion' | 'size' | undefined;

  constructor(at: Place, reason: string, limit?: ValueError['limit']) {
    super(`${placeText(at)}: ${reason}`);
    this.name = 'ValueError';
    this.at = at;
    this.reason = reason;
    this.limit = limit;
  }
}

/** An ASSUME is false. */
export class AssumptionError extends ValueError {}

/** A table of a specification, such as `steps.json`, cannot be read. The message names the file and the place. */
export class TableError extends Error {}

/** True if JavaScript has thrown an error because its stack is full. */
export function isStackOverflow(error: unknown): boolean {
  return error instanceof RangeError && /call stack/.test(error.message);
}
