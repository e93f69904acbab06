/** Evaluates a submission's script in a browser, so that every engine gives its errors a place. */
import { addScriptAddress, SCRIPT_NAME } from '../../grade/sandbox/explain.ts';

/** Only a classic worker has it. */
declare function importScripts(address: string): void;

/** The global through which a loaded script returns its value. */
const RESULT = 'raftLabScript';

/**
 * Returns the value of an expression that names itself {@link SCRIPT_NAME} in a comment.
 *
 * WebKit ignores that name, and has no lines for the code of an `eval`. So it loads the script from an address.
 */
export function evaluateScript(source: string): unknown {
  // biome-ignore lint/security/noGlobalEval: this runs the student's own code, in a worker that cannot send requests
  const evaluate = globalThis.eval;
  const stack = evaluate(`new Error().stack\n//# sourceURL=${SCRIPT_NAME}`);
  if (`${stack}`.includes(SCRIPT_NAME)) return evaluate(source);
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
