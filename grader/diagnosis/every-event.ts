/**
 * Finds the lines that run in every event, such as a helper that packs `{ state, effects }` for all handlers. Every
 * wrong value passes through such a line, so to name it would not help the student.
 */
import { fieldOf } from './origin.ts';
import type { FileLine } from './program.ts';
import type { HandlerOutcome } from './repeat-step.ts';
import type { StepToExplain } from './suspect-step.ts';

/** A call of a handler that can tell which lines it ran. */
export interface CoveredCall extends HandlerOutcome {
  hasRun(line: FileLine): boolean;
}

export type LineTest = (line: FileLine) => boolean;

/**
 * Returns a test that is true for a line that runs in every event.
 *
 * @param calls - Calls of one server or client, from its start to the faulty step.
 * @param path - The wrong part of the faulty step's result.
 */
export function runsInEvery(calls: readonly CoveredCall[], path: StepToExplain['path']): LineTest {
  const hasLastCallFailed = !calls.at(-1)?.step;
  if (hasLastCallFailed) return () => false;
  const startHandler = calls[0]?.handler;
  return (line) => {
    // The start is exempt: code that unpacks the old state does not run there.
    const alwaysRuns = calls.every((call) => call.handler === startHandler || call.hasRun(line));
    if (!alwaysRuns) return false;
    const ran = calls.filter((call) => call.hasRun(line));
    const handlers = new Set(ran.map(({ handler }) => handler));
    // A short run proves little: two handlers often share an ordinary helper. We need a third, or the start and one
    // more.
    const ranAtStart = ran[0] === calls[0];
    const isShared = handlers.size >= (ranAtStart ? 2 : 3);
    return isShared && !allMakeThePart(path, ran);
  };
}

/**
 * True if each call made an effect of the wrong one's type, or gave the wrong field a new primitive value. The line may
 * then do real work in each. For example, every step of a short run can set a timer.
 */
function allMakeThePart(path: StepToExplain['path'], calls: readonly CoveredCall[]): boolean {
  const [part, key = ''] = path ?? [];
  if (part === 'effects') {
    const made = calls.at(-1)?.step?.effects[Number(key)];
    return calls.every(({ step }) => step?.effects.some(({ type }) => type === made?.type));
  }
  const values = calls.map(({ step }) => fieldOf(step?.state, key));
  const isPrimitive = (value: unknown): boolean => value !== Object(value);
  return values.every((value, at) => isPrimitive(value) && value !== values[at - 1]);
}
