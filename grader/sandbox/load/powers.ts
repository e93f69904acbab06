/** Makes `**` and `Math.pow` round alike in every version of Node.js. */
import { setFlagsFromString } from 'node:v8';

/**
 * Selects V8's own algorithm for this process. Since Node.js 24, V8 calls the system's library instead, whose results
 * differ in the last digit. A timeout such as `150 * 1.1 ** tries` would then change a run.
 */
export function fixPowers(): void {
  // Older versions lack the flag, and would print an error.
  if (Number.parseInt(process.versions.node, 10) >= 24) setFlagsFromString('--no-use-std-math-pow');
}
