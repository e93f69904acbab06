/**
 * Describes the faulty step of a failed run, and what is known about its mistake. `suspect.ts` fills this in from the
 * trace, and `pointers.ts` uses it to choose the student's lines.
 */
import type { StepEvent } from '../trace/event.ts';
import type { HandlerEvent } from './repeat-step.ts';
import type { StepPath } from './step-code.ts';

/** A faulty step, without its event. The Raft labs and lab 3 both use this form. */
export interface StepToExplain {
  /** The number of its event. */
  readonly n: number;
  /** The name of its handler. */
  readonly handler: string;
  /** The fields of the state that the event has changed. A failed handler changes none. */
  readonly changed: readonly string[];
  /**
   * The keys that lead to the wrong part of the result, such as `['state', 'log']`. It is `null` if the rule is about
   * no single part, or about one that is missing.
   */
  readonly path: StepPath | null;
  /** The effect that the path leads to, such as `its AppendEntriesRequest`. */
  readonly effect?: string | undefined;
  /** Says what is wrong with the step, if the verdict does not. Completes "In #7, …". */
  readonly remark?: string | undefined;
  /** True if the step has left something undone. The lines then name the conditions behind that. */
  readonly isOmission?: boolean | undefined;
  /**
   * True if the step's conditions and its `return` do not explain the mistake, so the report names only assignments.
   */
  readonly hasNoDecision?: boolean | undefined;
  /** If the step has left something out, a field next to whose assignment the missing code usually belongs. */
  readonly beside?: string | undefined;
  /** Matches the code of the condition that the step got wrong, such as the comparison of two logs. */
  readonly condition?: RegExp | undefined;
  /** The type of an effect that the step lacks. */
  readonly skipped?: 'persist' | 'setTimer' | 'send' | undefined;
  /** The `persist` that had to come before the effect of the path. */
  readonly latePersist?: StepPath | undefined;
  /** In lab 2H, one step makes a message and holds it, and a later one sends it. This is the other of the two. */
  readonly other?: StepEvent | undefined;
  /** A field of the state that needed one more assignment. The assignments that did run are correct. */
  readonly missing?: string | undefined;
  /** A field whose first assignment can be the wrong one, although another follows. */
  readonly overwritten?: string | undefined;
  /** True in labs 2F to 2H, where the student wraps a Raft in layers. The mistake is then usually in a layer. */
  readonly hasLayers?: boolean | undefined;
  /** The newest configuration of the server, if it is not the first one. */
  readonly servers?: readonly string[] | undefined;
  /** True if a leader appends a configuration. */
  readonly appendsConfig?: boolean | undefined;
  /** True if the handler threw, or returned invalid data. */
  readonly hasFailed?: boolean | undefined;
  /** True if a field that the submission has added to its state can be the cause. */
  readonly readsOwnFields?: boolean | undefined;
}

/** A faulty step of a Raft, with its event. */
export interface SuspectStep extends Omit<StepToExplain, 'n' | 'handler' | 'changed' | 'effect'> {
  readonly event: HandlerEvent;
  /** One more step that the report names: an earlier one with another mistake, or a later one that fails. */
  readonly second?: SuspectStep | undefined;
}
