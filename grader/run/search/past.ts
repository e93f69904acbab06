/**
 * Lets a user tell a search to ignore a known failure, with the option `--past`, so that it can find others.
 *
 * A broken rule is named by its id. This file is about the failures that break no rule. Their names are that of the
 * handler that fails, `crashes` or `stalls`.
 */
import type { RunEnded } from '../verdict.ts';

/** The errors of all handlers. */
export const CRASHES = 'crashes';
/** Missing progress, and floods of messages. */
export const STALLS = 'stalls';

/** True if a run has failed without breaking a rule, and `past` has a name for that failure. */
export function isPast(
  { blame: { rule, handler } }: RunEnded,
  past: readonly string[] = [],
): boolean {
  const names = handler === undefined ? [STALLS] : [handler, CRASHES];
  return rule === undefined && names.some((name) => past.includes(name));
}
