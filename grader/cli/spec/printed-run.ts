/**
 * A counterexample as the terminal shows it: a list of states, or a story of numbered steps. The two forms count
 * differently. So a printed run comes with a function that names a step by the number that the user sees.
 */

/** Names the step that leads to the state at `index`, as the subject of a sentence: "Step #4 of this run". */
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
