/** A recorded run of lab 3, with everything that its views share. */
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
  /** The moment of event `n` is at index `n - 1`. */
  readonly moments: readonly ServiceMoment[];
  readonly servers: readonly string[];
  readonly calls: readonly RecordedCall[];
  readonly failed: FailedCall | null;
  readonly stall: ServiceStall | null;
  /** The moment at which the run fails or gets stuck; `undefined` if it passes. */
  readonly fault: ServiceMoment | undefined;
}

/** A part of a film. */
export interface ServiceCut {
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
  const stall = failed?.explanation === null ? stallIn(moments, failed.call) : null;
  const fault = ended.verdict === 'passed' ? undefined : (stall?.moment ?? moments.at(-1));
  return { ended, moments, servers: run.servers, calls, failed, stall, fault };
}

/** The steps that the report counts. */
export function stepsCut(film: ServiceFilm, nameOf: (count: number) => string): ServiceCut {
  const moments = film.moments.filter(
    (moment) => moment === film.fault || !(moment.isQuiet || film.stall?.repetitions.has(moment)),
  );
  return { name: nameOf(moments.length), film, moments, calls: film.calls, hasPackets: true };
}

/** Every event, also those that change nothing. */
export function eventsCut(film: ServiceFilm, name: string): ServiceCut {
  return { name, film, moments: film.moments, calls: film.calls, hasPackets: true };
}

/** The run as its clients saw it. If a reply is impossible, only the calls on its key matter. */
export function callsCut(film: ServiceFilm, name: string): ServiceCut {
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
