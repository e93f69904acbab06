/** Compares a recorded run with the specification, for `raft-lab explain`. */
import { explanation } from '../../conformance/explanation.ts';
import type { Specification } from '../../conformance/spec-query.ts';
import { checkTrace } from '../../conformance/trace-check.ts';
import { describeEvent } from '../../report/story.ts';
import type { Recording } from '../../run/verdict.ts';

export interface ExplainedRun {
  readonly steps: number;
  /** Explains the first forbidden step; no lines if the specification allows all steps. */
  readonly forbidden: readonly string[];
  /** The number of steps that each action allows. */
  readonly actions: Readonly<Record<string, number>>;
  /** The number of steps that the specification does not describe, by kind. */
  readonly beyond: Readonly<Record<string, number>>;
}

export const NOTHING_EXPLAINED: ExplainedRun = { steps: 0, forbidden: [], actions: {}, beyond: {} };

/** @param alive - Called before each event, for a watchdog. */
export function explainRun(
  specification: Specification,
  recording: Recording,
  alive: () => void,
): ExplainedRun {
  const findings = checkTrace(specification, recording, alive);
  const { steps, forbidden, actions, beyond } = findings;
  return {
    steps,
    forbidden: forbidden === null ? [] : explanation(findings, describeEvent),
    actions: Object.fromEntries(actions),
    beyond: Object.fromEntries([...beyond].map(([kind, { count }]) => [kind, count])),
  };
}

export function actionLines(actions: ExplainedRun['actions']): readonly string[] {
  return ['Steps by the action that allows them:', ...countLines(actions)];
}

export function countLines(counts: ExplainedRun['actions']): readonly string[] {
  return Object.entries(counts).map(([name, count]) => `  ${name}: ${count}`);
}
