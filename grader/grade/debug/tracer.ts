/** The questions that a listing asks about a submission. Each language answers them from its probes. */
import type { LineMarks } from '../../run/report/listing.ts';
import type { StepPath } from './origin.ts';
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
  /**
   * Returns `null` if the call has left no record.
   *
   * @param path - The wrong part of the result.
   */
  functions(path: StepPath): readonly RanFunction[] | null;
}
