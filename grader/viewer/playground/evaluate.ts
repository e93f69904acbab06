/**
 * Evaluates a submission's script in a browser's worker, so that the stack traces of its errors have line numbers.
 * Reports need them to point at the student's code.
 *
 * In most browsers, `eval` is enough: a `sourceURL` comment in the script gives it a name in stack traces. WebKit
 * (Safari) ignores that comment, and reports no lines for the code of an `eval`. There, the script is loaded from a
 * temporary URL instead.
 */
import { addScriptAddress, SCRIPT_NAME } from '../../sandbox/load/explain.ts';

/** Loads and runs a script synchronously. It exists only in a worker that is not a module. */
declare function importScripts(address: string): void;

/** The global through which a loaded script returns its value. */
const RESULT = 'raftLabScript';

// biome-ignore lint/security/noGlobalEval: this runs the student's own code, in a worker that cannot send requests
const evaluate = globalThis.eval;

/** True if this browser's stack traces show the name and the lines of code that `eval` runs. */
export function placesEvalCode(): boolean {
  return `${evaluate(`new Error().stack\n//# sourceURL=${SCRIPT_NAME}`)}`.includes(SCRIPT_NAME);
}

/**
 * Evaluates a script, and returns its value.
 *
 * @param source - One expression, with a `sourceURL` comment that names it {@link SCRIPT_NAME}.
 */
export function evaluateScript(source: string): unknown {
  if (placesEvalCode()) return evaluate(source);
  const script = new Blob([`self.${RESULT}=${source}`], { type: 'text/javascript' });
  const address = URL.createObjectURL(script);
  addScriptAddress(address);
  try {
    importScripts(address);
    return Reflect.get(globalThis, RESULT);
  } finally {
    URL.revokeObjectURL(address);
    Reflect.deleteProperty(globalThis, RESULT);
  }
}
