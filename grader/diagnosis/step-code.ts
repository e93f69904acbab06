/** The questions that a report asks about the code of one step. Each language answers them from its probes. */
import type { StepPath } from './origin.ts';
import type { FileLine } from './program.ts';

export interface SourceLine {
  readonly file: string;
  readonly line: number;
  /** The name of its function. */
  readonly within: string | null;
}

export type SourceLines = readonly SourceLine[];

export interface PartOrigin {
  /** The lines that set the field, or made the effect. There are none if the step has only kept the field. */
  readonly makers: SourceLines;
  /** The lines that computed the value. */
  readonly sources: SourceLines;
  /** Completes "made its reply". */
  readonly manner?: string;
}

/** All names are spelt as in the contract for TypeScript. */
export interface StepCode {
  /** A name of the contract, as this language spells it. */
  spell(name: string): string;
  runsInEveryEvent(line: FileLine): boolean;
  originOf(path: StepPath): PartOrigin;
  /** The line of the handler that was running when a part was made. */
  callBehind(path: StepPath): SourceLines;
  /** The lines that assigned a field of the state, in their order. */
  assignmentsOf(field: string): SourceLines;
  /** The conditions behind an effect that falls short, and the place that chose it. */
  choiceOf(path: StepPath): SourceLines;
  /** The last condition whose code matches a pattern. */
  conditionLike(pattern: RegExp): SourceLines;
  /** The handler's last condition before it set a field. */
  conditionFor(field: string): SourceLines;
  /** The condition that skipped an assignment. Code that also sets the term is only for newer terms, and does not count. */
  conditionAgainst(field: string): SourceLines;
  /** The condition that skipped a `persist`, after a field was set. One that also guards another change does not count. */
  conditionAgainstPersist(field: string): SourceLines;
  /** The conditions that let the step make a part, or else its result. The nearest comes first. */
  guardsOf(path: StepPath | null): SourceLines;
  /** The first lines that returned a list of servers, if the step never had this one. */
  serversOtherThan(servers: readonly string[]): SourceLines;
  /** The `return` that built the result. With `isEarly`, its conditions come before it. */
  returnOf(isEarly: boolean): SourceLines;
  /** The handler's own last line. */
  endOfHandler(): SourceLines;
  /** The last read of a field that the submission has added to the state, up to a line. */
  ownFieldRead(end?: SourceLine): { readonly field: string; readonly read: SourceLine } | null;
  /** The last write of such a field, in this step or an earlier one. */
  lastWriteOf(field: string): { readonly n: number; readonly write: SourceLine } | null;
}
