/** Finds the file and line of a mistake in a private scenario. */
import { originalPositionFor, TraceMap } from '@jridgewell/trace-mapping';
import { InstallationError, KitFault } from '../../run/installation-error.ts';
import { PrivateScenarioError, type PrivateScript } from '../../run/private-script.ts';
import type { Scenario } from '../../run/scenario.ts';
import { SubmissionError } from '../../run/submission-error.ts';
import { columnBefore } from '../../sandbox/compile/insertions.ts';
import { isEndlessLoop } from '../jobs.ts';

/** The name of a private script in stack traces. */
export const PRIVATE_SCRIPT_NAME = 'private-scenarios.js';

/** Returns a place such as `votes.ts:12` for a line (from 1) and a column (from 0) of the script. */
export function placeAt(
  { sourceMap, insertions }: Pick<PrivateScript, 'sourceMap' | 'insertions'>,
  position: { readonly line: number; readonly column: number },
): string | null {
  const { source, line } = originalPositionFor(new TraceMap(sourceMap), {
    line: position.line,
    column: columnBefore(position, insertions),
  });
  return source === null ? null : `${source}:${line}`;
}

/**
 * Returns the place where a script last has this text in quotes, such as the id of a scenario. If it has none, it
 * returns only the file.
 */
export function placeOfText(script: PrivateScript, text: unknown): string {
  const at = typeof text === 'string' ? script.code.lastIndexOf(JSON.stringify(text)) : -1;
  if (at === -1) return script.file;
  const lines = script.code.slice(0, at).split('\n');
  return placeAt(script, { line: lines.length, column: lines.at(-1)?.length ?? 0 }) ?? script.file;
}

/**
 * Returns a handler for `catch` that turns an error in a run of a private scenario into the instructor's error. For any
 * other scenario it throws the error as it is.
 *
 * @param run - The run in words, such as `seed 3 on octocat`.
 */
export function blameScenario(
  scenario: Pick<Scenario, 'id' | 'privateScript'> | undefined,
  run: string,
): (error: unknown) => never {
  return (error) => {
    const isKnown = [InstallationError, KitFault, SubmissionError].some(
      (kind) => error instanceof kind,
    );
    if (scenario?.privateScript === undefined || isKnown) throw error;
    const { id, privateScript } = scenario;
    const { place, what } = thrownIn(privateScript, error);
    throw new PrivateScenarioError(
      `${place ?? placeOfText(privateScript, id)}: the private scenario ${id} ${what} (${run}). That is no verdict on the Raft. Fix the scenario.`,
    );
  };
}

/**
 * Describes an exception of a private script: the innermost line of the script in its stack, and words such as "throws
 * TypeError: …".
 */
export function thrownIn(
  script: PrivateScript,
  error: unknown,
): { readonly place: string | null; readonly what: string } {
  const { message = `${error}`, stack = message } = error instanceof Error ? error : {};
  // An error from a worker has the worker's stack trace as its message.
  const trace = message.includes('\n    at ') ? message : stack;
  const [text = ''] = trace.split('\n    at ');
  // A frame in the script ends like `private-scenarios.js:12:5)`, with its line and its column from 1.
  const places = trace
    .split(`${PRIVATE_SCRIPT_NAME}:`)
    .slice(1)
    .map((frame) => {
      const [line = 1, column = 1] = frame.split(/\D/, 2).map(Number);
      return placeAt(script, { line, column: column - 1 });
    });
  return {
    place: places.find((place) => place !== null) ?? null,
    what: isEndlessLoop(error) ? 'has an endless loop' : `throws ${text}`,
  };
}
