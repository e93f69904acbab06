/** Finds the submissions that lost points for runs which were killed, or never began. */
import { isNotPlayed, type RunVerdict } from '../run/verdict.ts';
import type { Results } from './formats/results.ts';

export const CUT_SHORT = 'not played to its end';

export function isCutShort({ labs }: Pick<Results, 'labs'>): boolean {
  const failures = labs.flatMap(({ scenarios }) =>
    scenarios.flatMap(({ failure }) => failure ?? []),
  );
  return failures.some((run) => isNotPlayed(run) || isKilled(run));
}

/** A killed process reports no events. */
function isKilled({ events, verdict, text }: RunVerdict): boolean {
  const isAtLimit = verdict === 'endless loop' || verdict === 'out of budget';
  return events === 0 && (isAtLimit || /^the (system|submission) ended /.test(text));
}
