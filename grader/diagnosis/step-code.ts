/**
 * The questions that a report asks about the code of the faulty step, such as "which line set this field?". Each
 * language answers them by repeating the step with probes. An answer has no lines if the language cannot tell.
 *
 * A part is a piece of the step's result, and a `path` leads to it, such as `['state', 'log']` or `['effects', '0']`.
 */
import type { FileLine } from './program.ts';

export interface SourceLine {
  readonly file: string;
  readonly line: number;
  /** The name of its function. */
  readonly within: string | null;
}

export type SourceLines = readonly SourceLine[];

/** The keys that lead from a step to one of its parts, such as `effects`, `2`, `message`, `term`. */
export type StepPath = readonly string[];

/**
 * The part that a line has in an effect:
 *
 * - `builder`: it has the literal of the message. For other effects, it can also call their constructor.
 * - `writer`: it gives one field its value, apart from that literal.
 * - `emitter`: it emits a message or an effect that was built elsewhere, possibly in an earlier step.
 * - `caller`: it calls a function that does one of these.
 */
export type EffectRole = 'builder' | 'writer' | 'emitter' | 'caller';

/** A line behind a part. Only the lines behind an effect have a role. */
export interface MakerLine extends SourceLine {
  readonly role?: EffectRole;
}

export interface PartOrigin {
  /** The lines that set the field, or have a part in the effect. There are none if the step has only kept the field. */
  readonly makers: readonly MakerLine[];
  /** The lines that computed the value. */
  readonly sources: SourceLines;
  /** Words that follow "made its reply", if the way in which it was made matters, such as " with `defer`". */
  readonly how?: string;
}

export interface FieldDrift {
  readonly n: number;
  readonly value: number;
  readonly snapshotIndex: number;
  /** The line of that step that wrote the field, or else the snapshot. */
  readonly write: SourceLine | undefined;
}

/** The names of fields in the arguments are spelt as in the contract for TypeScript, in every language. */
export interface StepCode {
  /** A name of the contract, as this language spells it. */
  spell(name: string): string;
  /** True for a line that all handlers run, and that is not worth naming. See `every-event.ts`. */
  runsInEveryEvent(line: FileLine): boolean;
  /** True if the step collects its effects in a list as it goes. A missing one then does not belong in the `return`. */
  readonly pushesEffects?: boolean;
  originOf(path: StepPath): PartOrigin;
  /** The line of the handler that was running when a part was made. */
  callBehind(path: StepPath): SourceLines;
  /** The lines that assigned a field of the state, in their order. */
  assignmentsOf(field: string): SourceLines;
  /**
   * The conditions that led to an inadequate effect, such as a denied vote, and then the line that chose that effect.
   */
  choiceOf(path: StepPath): SourceLines;
  /** The last condition whose code matches a pattern. */
  conditionLike(pattern: RegExp): SourceLines;
  /** The handler's last condition before it set a field. */
  conditionFor(field: string): SourceLines;
  /** The condition that skipped an assignment. Code that also sets the term is only for newer terms, and does not count. */
  conditionAgainst(field: string): SourceLines;
  /**
   * The condition that skipped a `persist` after a field was set. It must guard only the `persist`, and no assignment.
   */
  conditionAgainstPersist(field: string): SourceLines;
  /** The conditions that let the step make a part, or else its result. The nearest comes first. */
  guardsOf(path: StepPath | null): SourceLines;
  /** If the step never used this list of servers, the first lines that returned another list. */
  serversOtherThan(servers: readonly string[]): SourceLines;
  /** The `return` that built the result. With `isEarly`, its conditions come before it. */
  returnOf(isEarly: boolean): SourceLines;
  /** The handler's own last line. */
  endOfHandler(): SourceLines;
  /** The last read of a field that the submission has added to the state, up to a line. */
  ownFieldRead(end?: SourceLine): { readonly field: string; readonly read: SourceLine } | null;
  /** The last write of such a field, in this step or an earlier one. */
  lastWriteOf(field: string): { readonly n: number; readonly write: SourceLine } | null;
  /** If such a field was a copy of the snapshot's index, the step since which it is not. See `own-fields/`. */
  driftOf?(field: string): FieldDrift | null;
  /** The lines of other functions whose values went into the line that has thrown, the nearest first. */
  sourcesOfCrash?(): SourceLines;
  /** The last condition that jumped over some code which makes an effect of this type. */
  jumpOver?(type: string): SourceLines;
  /** The lines that use the function of a line and have run, if the handler only passes the call on. */
  usersOf?(line: SourceLine): SourceLines;
}
