/** Finds the line at which a handler has thrown, in every language and lab. */
import type { CodeReport } from '../../run/report/failure-text.ts';
import { RunEnded } from '../../run/verdict.ts';
import type { CodeSubject } from '../sandbox/load.ts';
import type { RepeatableCall } from './repeat-step.ts';

/** If the last call of a run has failed, repeats the calls, and makes its line the one for an editor. */
export function withCrashLine<Handlers>(
  report: CodeReport,
  {
    subject,
    calls,
  }: { subject: CodeSubject<Handlers>; calls: readonly RepeatableCall<Handlers>[] },
  alive = (): void => {},
): CodeReport {
  if (calls.at(-1)?.step !== null) return report;
  for (const { n, again } of calls) {
    alive();
    const ended = again(subject);
    if (ended instanceof RunEnded && ended.blame.where)
      return {
        ...report,
        focus: { n, cause: '', place: '', ...report.focus, where: ended.blame.where },
      };
  }
  return report;
}
