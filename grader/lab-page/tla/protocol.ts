/** The messages between the lab page and its workers for TLA+. The answers are those of `engine/protocol.ts`. */

import type { ExerciseOptions, JudgeSource } from '../../formal/exercises/judge.ts';
import type { Complaint } from '../../formal/tla/error.ts';
import type { RunDescription } from '../../grade/jobs.ts';
import type { SourceFiles } from '../lab-site.ts';

/** The input and the output of each kind of request. */
export interface TlaJobs {
  /** The first request. A worker cannot fetch, so it gets the parser's two files. */
  start: [
    { readonly source: JudgeSource; readonly grammar: Uint8Array; readonly runtime: Uint8Array },
    null,
  ];
  judge: [ExerciseOptions & { readonly text: string }, RunDescription];
  /** The syntax errors in the text of a module. */
  lint: [string, readonly Complaint[]];
  /** Checks the module with this name, as `raft-lab spec` does. */
  check: [{ readonly name: string; readonly files: SourceFiles }, ExampleReport];
}

export interface TlaRequest<Kind extends keyof TlaJobs = keyof TlaJobs> {
  readonly kind: Kind;
  readonly input: TlaJobs[Kind][0];
}

/** The result of the checker for an example of the handout. */
export interface ExampleReport {
  readonly holds: boolean;
  readonly headline: string;
  /** The printed values, the counterexample and the numbers of states. */
  readonly lines: readonly string[];
}
