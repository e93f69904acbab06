/** The logs of all servers of a simulated run: the ideal log, or a Raft. */
import type { ServerId } from '../../../skeleton/contract/index.ts';
import type { Stream } from '../../sim/random.ts';
import type { Weather } from '../../trace/event.ts';
import type { LogChangeEvent, LogOutput, ServerLog } from '../event.ts';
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
  changed(server: ServerId, cause: LogChangeEvent['cause']): void;
  /** Takes an action as a step of the run's schedule. */
  take(action: LogAction): boolean;
}

export interface LogLayer {
  readonly isIdeal: boolean;
  logOf(server: ServerId): ReplicatedLog;
  stateOf(server: ServerId): ServerLog;
  restart(server: ServerId): void;
  crash(server: ServerId): void;
  linksChanged(): void;
  setWeather(weather: Weather): void;
  take(action: LogAction): boolean;
  /** Lets the log act by itself, with these random numbers; with `null`, it no longer does. */
  setAutopilot(random: Stream | null): void;
  /** Runs the layer's next event if it is due by `until`. Otherwise returns false. */
  advance(until: number): boolean;
  /** Called when calls have stalled. Ends the run if the log is to blame. */
  requireProgress(hasLeader: boolean): void;
}
