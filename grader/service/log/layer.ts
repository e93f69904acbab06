/**
 * The interface of the layer below the services of a simulated run. A layer holds the logs of all servers. It is the
 * ideal log (`ideal-layer.ts`) or a simulated Raft (`raft-layer.ts`).
 */
import type { ServerId } from '../../../skeleton/contract/index.ts';
import type { Stream } from '../../sim/random.ts';
import type { Weather } from '../../trace/event.ts';
import type { LogChangeEvent, LogOutput, LogSummary, ServerLog } from '../event.ts';
import type { ReplicatedLog } from '../host/log.ts';
import type { LogAction, ServiceRun } from '../schedule.ts';

/** The parts of the simulator that a {@link LogLayer} uses: the clock, the network, and the services that get its output. */
export interface LayerParts {
  readonly run: ServiceRun;
  /** Virtual time in microseconds. The layer moves it on in `advance`. */
  readonly clock: { now: number };
  isCut(from: ServerId, to: ServerId): boolean;
  /** Queues an input for a server's service. */
  output(server: ServerId, output: LogOutput): void;
  /** Reports that a server's log or status has changed, so that the run can record an event. */
  changed(server: ServerId, cause: LogChangeEvent['cause']): void;
  /** Takes an action as a step of the run's schedule. */
  take(action: LogAction): boolean;
}

export interface LogLayer {
  readonly isIdeal: boolean;
  /** The interface through which a server's service uses its log. */
  logOf(server: ServerId): ReplicatedLog;
  /** The present status and entries of a server. */
  stateOf(server: ServerId): ServerLog;
  /** Like `stateOf`, but cheap, because a search asks at each step. */
  summaryOf(server: ServerId): LogSummary;
  restart(server: ServerId): void;
  crash(server: ServerId): void;
  linksChanged(): void;
  setWeather(weather: Weather): void;
  /** Takes an action of the ideal log, such as `commit`. Returns false if it is not possible. */
  take(action: LogAction): boolean;
  /** Lets the log act by itself, with these random numbers; with `null`, it no longer does. */
  setAutopilot(random: Stream | null): void;
  /** Runs the layer's next event if it is due by `until`. Otherwise returns false. */
  advance(until: number): boolean;
  /** Called when a client's call does not return. Throws if the log is to blame, and not the service. */
  requireProgress(hasLeader: boolean): void;
}
