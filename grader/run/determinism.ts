/**
 * Checks that a submission is deterministic. Verdicts, replay commands and traces depend on that.
 *
 * The servers get all inputs of a recorded run a second time, and each step is compared with the recording.
 */

import { shortened } from '../base/text/shortened.ts';
import { handlerOf } from '../sim/fault.ts';
import { nameOf } from '../trace/server-name.ts';
import { type Divergence, firstDivergence, type ReplayListener } from './replay.ts';
import type { Subject } from './subject.ts';
import type { RunResult } from './verdict.ts';

/**
 * Replays a recorded run, and compares each step with the recording.
 *
 * A WebAssembly module is replayed with its servers spread over several instances (`Subject.apart`). Code that depends
 * on a global variable then behaves differently.
 *
 * @param result - The result of a run, with its recording.
 * @returns The result without the recording. Its verdict is "nondeterministic" if a step differs the second time.
 */
export function checkDeterminism(
  { recording, ...result }: RunResult,
  subject: Subject,
  listener: ReplayListener = {},
): RunResult {
  const apart = subject.apart?.();
  const divergence = recording && firstDivergence(recording, apart ?? subject, listener);
  if (divergence === null) return { ...result, recording: null };
  const { event, seen } = divergence;
  const call = { n: event.n, server: event.server, handler: handlerOf(event.input), seen };
  const failed = nondeterministic({ ...result, recording: null }, call);
  if (apart === undefined) return failed;
  const text = `${failed.text}. ${apart.cause()}`;
  return { ...failed, text, virtualMs: event.at, events: event.n };
}

/**
 * Cuts the recording of a passed run after the first step that differs in a replay, so that a report ends with that
 * step. Only the run of a WebAssembly module is cut. Any other result is returned as it is.
 */
export function upToDifference(
  result: RunResult,
  subject: Subject,
  listener: ReplayListener,
): RunResult {
  const { recording, verdict } = result;
  if (recording === null || verdict !== 'passed' || subject.apart === undefined) return result;
  const divergence = firstDivergence(recording, subject.apart(), listener);
  const events = recording.events.filter(({ n }) => divergence === null || n <= divergence.event.n);
  return { ...result, recording: { ...recording, events } };
}

/** A call of a handler that went differently the second time. */
interface DifferingCall extends Pick<Divergence, 'seen'> {
  /** The number of its event. */
  readonly n: number;
  readonly server: string;
  readonly handler: string;
}

/** Gives a result the verdict "nondeterministic", with a text that describes the call that differed. */
export function nondeterministic(result: RunResult, call: DifferingCall): RunResult {
  const { server, handler } = call;
  const text = describeDifferingCall(call);
  return { ...result, verdict: 'nondeterministic', rule: null, text, server, handler, since: null };
}

/** The maximum length of a value in the text, in characters. */
const VALUE_MAX = 1_000;

function describeDifferingCall({ n, server, handler, seen }: DifferingCall): string {
  const call = `${handler} on ${nameOf(server)} (event #${n})`;
  const again = `${call} got the same input twice`;
  if (seen === null) return `${again}, but it failed only the first time`;
  if (seen instanceof Error) return `${again}, but it failed only the second time: ${seen.message}`;
  const [first, second] = [seen.was, seen.is].map((value) =>
    shortened(JSON.stringify(value) ?? 'missing', VALUE_MAX),
  );
  return `${again}, but ${seen.field} was first ${first}, then ${second}`;
}
