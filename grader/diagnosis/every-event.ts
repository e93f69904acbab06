/** Finds the lines that run in every event, such as those that pack each result. A report does not point at them. */
import { fieldOf } from './origin.ts';
import type { FileLine } from './program.ts';
import type { HandlerOutcome } from './repeat-step.ts';
import type { StepToExplain } from './suspect-step.ts';

export interface CoveredCall extends HandlerOutcome {
  hasRun(line: FileLine): boolean;
}

export type LineTest = (line: FileLine) => boolean;

/** @param calls - Calls of one node, from its start to the faulty step. */
export function runsInEvery(calls: readonly CoveredCall[], path: StepToExplain['path']): LineTest {
  if (!calls.at(-1)?.step) return () => false;
  const start = calls[0]?.handler;
  return (line) => {
    if (!calls.every((call) => call.handler === start || call.hasRun(line))) return false;
    const ran = calls.filter((call) => call.hasRun(line));
    const handlers = new Set(ran.map(({ handler }) => handler));
    // Code that unpacks the state does not run at the start. But two other handlers often share a helper.
    return handlers.size >= (ran[0] === calls[0] ? 2 : 3) && !allMake(path, ran);
  };
}

/** True if each call made such an effect, or changed that number or name. In a short run, each can set a timer. */
function allMake(path: StepToExplain['path'], calls: readonly CoveredCall[]): boolean {
  const [part, key = ''] = path ?? [];
  if (part === 'effects') {
    const made = calls.at(-1)?.step?.effects[Number(key)];
    return calls.every(({ step }) => step?.effects.some(({ type }) => type === made?.type));
  }
  const values = calls.map(({ step }) => fieldOf(step?.state, key));
  return values.every((value, at) => value !== Object(value) && value !== values[at - 1]);
}
