/** The names by which a search goes past a failure that breaks no rule: its handler, `crashes` or `stalls`. */
import type { RunEnded } from '../verdict.ts';

/** The errors of all handlers. */
export const CRASHES = 'crashes';
/** Missing progress, and floods of messages. */
export const STALLS = 'stalls';

export function isPast(
  { blame: { rule, handler } }: RunEnded,
  past: readonly string[] = [],
): boolean {
  const names = handler === undefined ? [STALLS] : [handler, CRASHES];
  return rule === undefined && names.some((name) => past.includes(name));
}
