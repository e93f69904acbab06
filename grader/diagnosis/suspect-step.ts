/** A step to look at, and what is known about its mistake. */
import type { StepEvent } from '../trace/event.ts';
import type { StepPath } from './origin.ts';
import type { HandlerEvent } from './repeat-step.ts';

/** The step that a failure is about. */
export interface StepToExplain {
  readonly n: number;
  /** The name of its handler. */
  readonly handler: string;
  /** The fields of the state that the event has changed. A failed handler changes none. */
  readonly changed: readonly string[];
  /** The part of the result; `null` if the rule is about no single part, or about one that is missing. */
  readonly path: StepPath | null;
  /** The effect that the path leads to, such as `its AppendEntriesRequest`. */
  readonly effect?: string | undefined;
  /** The oddity of the step, if the verdict does not name it. Completes "In #7, …". */
  readonly remark?: string | undefined;
  /** True if the step has left something undone. The lines then name the conditions behind that. */
  readonly isOmission?: boolean | undefined;
  /** True if only the path can single out a line. The `return` of such a step says nothing about its oddity. */
  readonly hasNoDecision?: boolean | undefined;
  /** If the step has left something out, the field beside whose assignment that belongs. */
  readonly beside?: string | undefined;
  /** Matches the code of the condition that the step got wrong, such as the comparison of two logs. */
  readonly condition?: RegExp | undefined;
  /** The type of an effect that the step lacks. */
  readonly skipped?: 'persist' | 'setTimer' | undefined;
  /** The `persist` that had to come before the effect of the path. */
  readonly latePersist?: StepPath | undefined;
  /** For a held message, the other one of the steps that make and release it. */
  readonly other?: StepEvent | undefined;
  /** A field of the state that lacks an assignment. Those that ran do not count. */
  readonly missing?: string | undefined;
  /** A field whose first assignment can be the wrong one, although another follows. */
  readonly overwritten?: string | undefined;
  /** True in labs 2F to 2H. A layer often decides, and correct code below it does the work. */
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

export interface SuspectStep extends Omit<StepToExplain, 'n' | 'handler' | 'changed' | 'effect'> {
  readonly event: HandlerEvent;
  /** One more step that the report names: an earlier one with another mistake, or a later one that fails. */
  readonly second?: SuspectStep | undefined;
}
