/** Evaluates a submission's script in a browser, so that every engine gives its errors a place. */
import { addScriptAddress, SCRIPT_NAME } from '../../sandbox/load/explain.ts';

/** Only a classic worker has it. */
declare function importScripts(address: string): void;

/** The global through which a loaded script returns its value. */
const RESULT = 'raftLabScript';

// biome-ignore lint/security/noGlobalEval: this runs the student's own code, in a worker that cannot send requests
const evaluate = globalThis.eval;

/** True if an error in the code of an `eval` has its name and line. */
export function placesEvalCode(): boolean {
  return `${evaluate(`new Error().stack\n//# sourceURL=${SCRIPT_NAME}`)}`.includes(SCRIPT_NAME);
}

/**
 * Returns the value of an expression that names itself {@link SCRIPT_NAME} in a comment.
 *
 * WebKit ignores that name, and has no lines for the code of an `eval`. So it loads the script from an address.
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
