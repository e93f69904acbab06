/** Tells a student whose own code makes a round slow where the time went. */
import { sum } from '../../base/sum.ts';
import type { JobReport } from '../../grade/jobs.ts';

/** If the handlers add less than this to the wait, nobody minds them. In milliseconds. */
const WAIT_MS_MIN = 5_000;
/**
 * The shares of the time that are worth a word: that of the handlers, or a smaller one if they clone. Checking a clone
 * costs more than making it. With less, the student mostly waits for the grader, and faster code would hardly help.
 */
const SHARE_MIN = { handlers: 0.8, cloningHandlers: 0.5, clone: 0.1 } as const;

export interface TimeSpent {
  readonly totalMs: number;
  /** The time in each handler. It includes that of copying the results. */
  readonly handlerMs: Readonly<Record<string, number>>;
  /** The time in `structuredClone`. */
  readonly cloneMs: number;
}

/** A worker of `lab` adds the time of a batch to its first report. */
export type TimedReport = JobReport & { readonly spent?: TimeSpent };

/**
 * `Your handlers took 80% of the time, …` if the student has waited because of them.
 *
 * @param workers - The number of batches that have run at the same time.
 */
export function slowCodeLines(batches: readonly TimeSpent[], workers: number): readonly string[] {
  const total = (of: (batch: TimeSpent) => number | undefined): number =>
    sum(batches.map((batch) => of(batch) ?? 0));
  const totalMs = total((batch) => batch.totalMs);
  const names = new Set(batches.flatMap(({ handlerMs }) => Object.keys(handlerMs)));
  const handlers = [...names].map((name) => ({ name, ms: total((one) => one.handlerMs[name]) }));
  const ownMs = handlers.reduce((all, { ms }) => all + ms, 0);
  const [slowest] = handlers.toSorted((one, other) => other.ms - one.ms);
  const cloneMs = total((batch) => batch.cloneMs);
  const isCloning = cloneMs >= SHARE_MIN.clone * totalMs;
  const isSlow = ownMs >= (isCloning ? SHARE_MIN.cloningHandlers : SHARE_MIN.handlers) * totalMs;
  if (slowest === undefined || ownMs / workers < WAIT_MS_MIN || !isSlow) return [];
  // The times are estimates from a sample of the calls.
  const percent = (ms: number): string => `${Math.min(Math.round((100 * ms) / totalMs), 99)}%`;
  const cause = isCloning
    ? `structuredClone alone ${percent(cloneMs)}. Copy only what changes: { ...state, votedFor: id }.`
    : `${slowest.name} alone ${percent(slowest.ms)}. Look for a deep copy of the state, or a loop over the whole log.`;
  return [`Your handlers took ${percent(ownMs)} of the time, ${cause}`];
}
