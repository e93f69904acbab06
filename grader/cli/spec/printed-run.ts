/** A counterexample as the terminal shows it. Each form has its own numbers, and a sentence about a step must use them. */

/** Returns the subject of a sentence about the step that leads to the state with an index. */
export type NameStep = (index: number) => string;

export interface PrintedRun {
  readonly lines: readonly string[];
  readonly nameStep: NameStep;
}

/** For a list of states, which begins with state 1. */
export const byState: NameStep = (index) => `The step to state ${index + 1} of this run`;

/** For a story whose lines begin with `#`. */
export const byNumber: NameStep = (number) => `Step #${number} of this run`;

/** For a run that is not printed. */
export const withoutNumber: NameStep = () => 'One step of its run';
