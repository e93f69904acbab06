/** The limits on the code of a submission. */
import { withCommas } from '../../base/text/with-commas.ts';

/** The maximum size of a source file, in bytes. The whole reference is smaller. */
export const FILE_MAX = 128 * 1024;
/** The maximum size of the bundled code, and of its source map, in bytes. The reference needs 30,000. */
export const OUTPUT_MAX = 2_000_000;
/** The maximum length of the sources in a bundle, as JSON. The reports of a larger submission quote no lines. */
export const SOURCES_MAX = 1_000_000;
/** The maximum depth of nested brackets. Nobody writes deeper ones by hand. */
const NESTING_MAX = 200;

export function tooLarge(size: number): string {
  const [found, allowed] = [size, FILE_MAX].map((bytes) => withCommas(Math.ceil(bytes / 1024)));
  return `the file has ${found} KB, but only ${allowed} KB are allowed. Split it, or remove everything that your Raft does not need.`;
}

/** Returns a sentence for the student if brackets are nested too deeply. */
export function tooDeep(text: string): string | null {
  if (nesting(text) <= NESTING_MAX) return null;
  return `there are more than ${NESTING_MAX} nested brackets. Split the code.`;
}

/** Returns the depth of nested brackets. Brackets in strings and comments count too. */
function nesting(text: string): number {
  let depth = 0;
  let deepest = 0;
  for (const bracket of text.matchAll(/[([{}\])]/g)) {
    depth += '([{'.includes(bracket[0]) ? 1 : -1;
    deepest = Math.max(deepest, depth);
  }
  return deepest;
}
