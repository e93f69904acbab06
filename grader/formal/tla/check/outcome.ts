/** The result of checking a model. */
import { isStackOverflow, type Place, ValueError } from '../error.ts';
import type { Func, Value } from '../values/value.ts';
import type { Unreached } from './unreached.ts';

/** How often an action was taken. */
export interface ActionCounts {
  readonly name: string;
  readonly at: Place;
  /** The number of states that it led to, and how many of them were new. */
  readonly generated: number;
  readonly distinct: number;
}

/** One state of a counterexample, and the action that led to it. */
export interface TraceState {
  /** `null` for the initial state. */
  readonly action: string | null;
  readonly values: readonly Value[];
  /** The value of ALIAS, or the reason why it has none. */
  readonly alias?: Func | ValueError;
}

/** The verdict, with a counterexample for a violation. */
export type CheckResult =
  | { readonly kind: 'holds' }
  /** The limit of states, or that of the memory, was reached before all states were seen. */
  | { readonly kind: 'limit'; readonly limit: number; readonly isOfMemory?: true }
  /** No property is violated, but the model has not reached all its goals, so that shows little. */
  | { readonly kind: 'vacuous'; readonly missed: readonly string[] }
  | {
      readonly kind: 'invariant' | 'step' | 'initial';
      readonly property: string;
      /** The part that is false, in a few words. */
      readonly reason: string;
      readonly trace: readonly TraceState[];
    }
  | { readonly kind: 'deadlock'; readonly trace: readonly TraceState[] }
  /** An expression has no value; the trace leads to the state in which it was evaluated. */
  | {
      readonly kind: 'error';
      readonly error: ValueError;
      readonly trace: readonly TraceState[];
    };

/** The fields that search reports and random-walk reports share. */
export interface CheckSummary {
  readonly outcome: CheckResult;
  readonly coverage: readonly ActionCounts[];
  /** Expressions that were never evaluated; `null` unless the model was compiled with `coverage`. */
  readonly unreached: readonly Unreached[] | null;
  readonly variables: readonly string[];
  /** Properties that contain liveness, which was not checked. */
  readonly unchecked: readonly string[];
}

/** Returns a `ValueError` for an evaluation error or a stack overflow. Rethrows any other error. */
export function evaluationError(error: unknown): ValueError {
  if (error instanceof ValueError) return error;
  if (isStackOverflow(error)) {
    return new ValueError(
      { file: '', line: 0, column: 0 },
      'the recursion of an operator is too deep or endless',
      'recursion',
    );
  }
  throw error;
}
