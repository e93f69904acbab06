/**
 * The task with which the grader verifies a passed run (`verify-pass.ts`). The grader sends the run's trace to a
 * reader, piece by piece. The reader checks all properties on it, and replies with a few facts.
 */

import * as v from 'valibot';
import type { SpecSource } from '../formal/conformance/spec-query.ts';
import type { PrivateScript } from '../run/private-script.ts';
import type { RunResult } from '../run/verdict.ts';
import { fieldsOf } from './message-schemas.ts';
import { SHORT_TEXT, type Task } from './reader-messages.ts';

/** The facts about a trace that matter for a passed run. */
export type TraceFacts = Pick<RunResult, 'scenario' | 'seed' | 'events' | 'since'> & {
  /** The id of the first property that the trace breaks, or `null`. */
  readonly broken: string | null;
  /** The violation in words. */
  readonly text: string;
  /** True if the trace shows all milestones of its scenario. */
  readonly isWhole: boolean;
};

export interface PieceToCheck {
  /** The id of the scenario of the passed run. */
  readonly scenario: string;
  /** The next piece of the trace; an empty piece marks the end. */
  readonly piece: string;
  /** The ids of the harmless rules for which the lab deducts points. The trace may break them. */
  readonly excused?: readonly string[] | undefined;
  /** Needed only if the specification judges the scenario. */
  readonly specification?: SpecSource | null;
  /** Needed only for a private scenario. */
  readonly privateScripts?: readonly PrivateScript[];
}

/** The reply to the last piece has the facts, unless the text is not a trace. All other replies have `null`. */
export const CHECK_TRACE: Task<PieceToCheck, { readonly facts: TraceFacts | null }> = {
  name: 'check trace',
  output: fieldsOf({
    facts: v.nullable(
      fieldsOf({
        scenario: SHORT_TEXT,
        seed: v.number(),
        events: v.number(),
        broken: v.nullable(SHORT_TEXT),
        text: SHORT_TEXT,
        since: v.nullable(v.number()),
        isWhole: v.boolean(),
      }),
    ),
  }),
};
