/** The questions that a listing asks about a submission. Each language answers them from its probes. */
import type { LineMarks } from '../run/report/listing.ts';
import type { FileLine } from './program.ts';

/** A function that ran in one call of a handler. */
export interface RanFunction extends FileLine, LineMarks {
  readonly name: string;
  readonly lastLine: number;
}

/** A submission that tells which of its lines run. */
export interface CodeTracer<Subject> {
  readonly subject: Subject;
  /** The submission's own files. */
  readonly sources: Readonly<Record<string, string>>;
  /** Returns the same call. {@link functions} then describes it. */
  watching<Call extends { step: unknown; again(subject: Subject): unknown }>(call: Call): Call;
  /** Returns `null` if the call has left no record. */
  functions(): readonly RanFunction[] | null;
}

/** Says how often a line ran. A single pass matters only in a loop, or in a function that ran several times. */
export function describePasses(count: number, isRepeatable: boolean): string {
  if (count > 1) return `(${count} passes)`;
  return isRepeatable ? '(1 pass)' : '';
}
