/** A submission, as a run uses it. Loads the code for each server and explains its exceptions. */
import type { Booted } from '../sim/machine.ts';

export interface Subject {
  /** Evaluates the code again for each start of a server. `server` is its index in `RunInfo.servers`. */
  boot(server: number): Booted;
  /** Explains an exception that a handler has thrown. */
  explain(thrown: unknown): Explanation;
}

export interface ErrorText {
  /** The error's name, for example `TypeError`. */
  readonly name: string;
  readonly message: string;
  /** The innermost stack location in the submission's files, such as `election.ts:42`; `null` if unknown. */
  readonly where: string | null;
}

export type Explanation = ErrorText &
  (
    | {
        /** A stub of the skeleton was called. Its message names the handler and the lab. */
        readonly kind: 'not-written';
        readonly handler: string | null;
        readonly lab: string | null;
      }
    /** The handler was stopped by the loop guard, modified its frozen arguments, or did not return plain data. */
    | { readonly kind: 'endless-loop' | 'mutation' | 'bad-return' }
    /** Any other exception. */
    | { readonly kind: 'exception' }
  );
