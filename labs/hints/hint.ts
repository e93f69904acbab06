/** The form of a hint. Students read hints, so they describe mistakes in words and contain no solution. */

/** Advice on scenarios and rules that fail for the same reasons. */
export interface Hint {
  /** The ids of scenarios and rules, or the name that scenarios of several labs share. */
  readonly about: readonly string[];
  /** The part of the paper or the handout that explains the subject. */
  readonly read: string;
  /** The functions of the skeleton that most likely have the bug. */
  readonly lookAt: readonly string[];
  /** The usual mistakes, the most common one first. A few depend on the language. */
  readonly mistakes: readonly (string | { readonly typescript: string; readonly go: string })[];
  /** True in lab 3, whose names have other forms in Go than those of a Raft. */
  readonly isOfService?: true;
}
