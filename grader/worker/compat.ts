/**
 * Lets a service in Go keep the points that it had with release 0.7.0.
 *
 * The contract in Go converts a service's values to JSON and back, for example to send them in a packet. These
 * "conversions" have changed since 0.7.0: a value in an `any` now keeps its type, and a nil map stays nil. A service
 * that relies on the older conversions can fail with the current ones.
 *
 * Its code does not show which conversions it expects. So a failed run is played again with the older ones, and the
 * better result counts. The choice depends only on the run, so all commands and all workers agree on it.
 */
import { isSafetyRule } from '../checkers/harmless.ts';
import { excusing } from '../checkers/property.ts';
import { isOfFirstPlay } from '../run/past-failures.ts';
import { earnsPoints } from '../run/verdict.ts';
import { playOnce, playService, type ServicePlayOptions } from '../service/play.ts';
import { firstNodeDivergence } from '../service/replay.ts';
import type { ServiceResult } from '../service/scenario.ts';
import type { BootedService, ServiceSubject } from '../service/subject.ts';

/** The result that counts, and the subject that has played it. */
export interface PlayedService<S = ServiceSubject> {
  readonly played: ServiceResult;
  readonly subject: S;
}

/**
 * Plays a run, and tries the older conversions if it fails. If they do better, it returns their result, whose field
 * `as070` describes the failure with the current ones.
 */
export function playWithFallback<
  S extends { readonly withOlderConversions?: () => S } & ServiceSubject,
>(options: Omit<ServicePlayOptions, 'subject'> & { readonly subject: S }): PlayedService<S> {
  const now = { played: playService(options), subject: options.subject };
  if (now.played.verdict === 'passed') return now;
  // Only a service in Go has older conversions.
  const subject = now.subject.withOlderConversions?.();
  if (subject === undefined || failsAlike(now.played, { ...options, subject })) return now;
  const old = { played: playService({ ...options, subject }), subject };
  const { verdict, text, rule } = now.played;
  const isDifferent = old.played.verdict !== verdict || old.played.text !== text;
  // If neither play earns points, the one that gets further is better.
  const hasAnyPoints = earnsPoints(old.played) || earnsPoints(now.played);
  const isBetter = hasAnyPoints
    ? rank(old.played) > rank(now.played)
    : isDifferent && countReturns(options, old) > countReturns(options, now);
  const failure = { seed: options.seed, text, isUnsafe: isSafetyRule(rule) };
  return isBetter ? { played: { ...old.played, as070: failure }, subject } : now;
}

/**
 * True if the run has the same first failure with the older conversions, at the same moment. Then the conversions are
 * not its cause. Most failures are like that, and this one play saves the several plays of a whole comparison.
 */
function failsAlike(now: ServiceResult, older: ServicePlayOptions): boolean {
  if (!isOfFirstPlay(now)) return false;
  const old = playOnce({ ...older, record: false });
  const fields = ['verdict', 'text', 'tries', 'events', 'messages', 'virtualMs'] as const;
  return fields.every((field) => old[field] === now[field]);
}

/**
 * Orders results, the best one highest. A run that earns no points is last, and each broken harmless rule costs one.
 */
function rank(played: ServiceResult): number {
  return earnsPoints(played) ? -(played.harmless?.length ?? 0) : -Infinity;
}

/**
 * Plays a run again, and counts the operations that return to their clients before the first failure. With the wrong
 * conversions, a service fails earlier.
 */
function countReturns(options: ServicePlayOptions, { played, subject }: PlayedService): number {
  let count = 0;
  const watched = ({ client, ...booted }: BootedService): BootedService => {
    const receive: typeof client.receive = (...inputs) => {
      const step = client.receive(...inputs);
      if (step.effects.some(({ type }) => type === 'return')) count++;
      return step;
    };
    return { ...booted, client: { ...client, receive } };
  };
  const counting = (plain: ServiceSubject): ServiceSubject => ({
    ...plain,
    boot: (node) => watched(plain.boot(node)),
    forRun: () => counting(plain.forRun?.() ?? plain),
  });
  // The run is played only so that the wrapped clients count.
  playService({ ...options, subject: counting(subject), excuse: excusing(played.harmless) });
  return count;
}

type ReplayInputs = Parameters<typeof firstNodeDivergence>;

interface ServiceReplay {
  readonly divergence: ReturnType<typeof firstNodeDivergence>;
  readonly notes: readonly string[];
}

/**
 * Replays a trace. If the replay differs from the trace, it also tries the older conversions, and takes those that
 * match for longer. A note tells the user if these are the older ones.
 */
export function replayWithFallback(...[recording, subject, calling]: ReplayInputs): ServiceReplay {
  // A divergence is the first event that differs from the trace. `null` means that there is none.
  const now = firstNodeDivergence(recording, subject, calling);
  if (now === null || !subject.withOlderConversions) return { divergence: now, notes: [] };
  const old = firstNodeDivergence(recording, subject.withOlderConversions(), calling);
  const oldMatchesLonger = old === null || old.event.n > now.event.n;
  if (!oldMatchesLonger) return { divergence: now, notes: [] };
  const note = 'The replay uses the conversions of version 0.7.0, as the trace does.';
  return { divergence: old, notes: [note] };
}
