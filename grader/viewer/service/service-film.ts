/**
 * Prepares a recorded run of lab 3 for drawing.
 *
 * A {@link ServiceFilm} has the whole run: its events, its clients' calls, and what went wrong. The user chooses how
 * much of it to see, and each choice is a {@link ServiceSelection}.
 */
import type { ServiceRecording } from '../../service/event.ts';
import {
  callsIn,
  type FailedCall,
  failedCallOf,
  type RecordedCall,
  relatedCalls,
} from '../../service/report/calls.ts';
import { momentsIn, type ServiceMoment } from '../../service/report/moments.ts';
import { type ServiceStall, stallIn } from '../../service/report/stall.ts';

export interface ServiceFilm extends Pick<ServiceRecording, 'ended'> {
  /** Each event with its context, such as the state before it. Event `n` is at index `n - 1`. */
  readonly moments: readonly ServiceMoment[];
  readonly servers: readonly string[];
  readonly calls: readonly RecordedCall[];
  /** The call that got an impossible reply, or that never returned. */
  readonly failed: FailedCall | null;
  /** If that call never returned: where and why the run got stuck. */
  readonly stall: ServiceStall | null;
  /** The moment at which the run fails or gets stuck; `undefined` if it passes. */
  readonly fault: ServiceMoment | undefined;
}

/** The events and calls that one view of a run shows. */
export interface ServiceSelection {
  /** The label of its button. */
  readonly name: string;
  readonly film: ServiceFilm;
  readonly moments: readonly ServiceMoment[];
  readonly calls: readonly RecordedCall[];
  /** False if only the calls are drawn, without packets. */
  readonly hasPackets: boolean;
}

export function serviceFilmOf({ run, events, ended }: ServiceRecording): ServiceFilm {
  const [moments, calls] = [momentsIn(events), callsIn(events)];
  const failed = failedCallOf(moments, calls, ended);
  // A failed call has an explanation if its reply is impossible. Without one, it never returned.
  const stall = failed?.explanation === null ? stallIn(moments, failed.call) : null;
  const fault = ended.verdict === 'passed' ? undefined : (stall?.moment ?? moments.at(-1));
  return { ended, moments, servers: run.servers, calls, failed, stall, fault };
}

/**
 * Selects the steps that the failure report counts. It leaves out events that change nothing or are part of another
 * one, and the repetitions of a stalled run.
 *
 * @param nameOf - Makes the label from the number of steps.
 */
export function selectSteps(
  film: ServiceFilm,
  nameOf: (count: number) => string,
): ServiceSelection {
  const moments = film.moments.filter((moment) => {
    const isLeftOut = moment.isQuiet || film.stall?.repetitions.has(moment);
    return moment === film.fault || !isLeftOut;
  });
  return { name: nameOf(moments.length), film, moments, calls: film.calls, hasPackets: true };
}

/** Selects every event, also those that change nothing. */
export function selectEvents(film: ServiceFilm, name: string): ServiceSelection {
  return { name, film, moments: film.moments, calls: film.calls, hasPackets: true };
}

/**
 * Selects the starts and ends of calls: the run as its clients saw it. If a reply is impossible, only the calls on its
 * key are selected.
 */
export function selectCalls(film: ServiceFilm, name: string): ServiceSelection {
  const calls = film.failed?.explanation ? relatedCalls(film.calls, film.failed) : film.calls;
  const steps = new Set(calls.flatMap((call) => [call.calledAt, endOf(call)]));
  const moments = film.moments.filter(
    (moment) => steps.has(moment.event.n) || moment === film.fault,
  );
  return { name, film, moments, calls, hasPackets: false };
}

/** The number of the event that ends a call; infinite while it is open. */
export function endOf({ answer, abandonedAt }: RecordedCall): number {
  return answer?.at ?? abandonedAt ?? Number.POSITIVE_INFINITY;
}
