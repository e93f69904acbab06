/** The times at which timers fire. The events of a run contain them only as effects. */
import type { ServerId, ServerState, TimerName } from '../../skeleton/contract/index.ts';
import type { StepEvent, TraceEvent } from './event.ts';

/** The armed timers of a server, with the virtual time in milliseconds at which each of them fires. */
export type TimerTimes = { readonly [Timer in TimerName]?: number };

/** True if the server will act on its own again. A leader needs either timer; others need the election timer. */
export function willAct({ role }: ServerState, armed: TimerTimes): boolean {
  return armed.election !== undefined || (role === 'leader' && armed.heartbeat !== undefined);
}

/** The delay of a timer in whole microseconds. At a clock rate of 2, a timer fires after half the time. */
export function timerDelay(ms: number, clockRate: number): number {
  // A timer takes at least 1 ms.
  const boundedMs = Math.min(Math.max(1, ms), Number.MAX_SAFE_INTEGER);
  return Math.round((boundedMs * 1000) / clockRate);
}

const NONE: TimerTimes = {};

/** The armed timers of all servers during a run. */
export class Timers {
  readonly #armed = new Map<ServerId, TimerTimes>();
  readonly #clockRates = new Map<ServerId, number>();

  /** The timers of a server after the events so far. */
  of(server: ServerId): TimerTimes {
    return this.#armed.get(server) ?? NONE;
  }

  /** Must be called for every event. */
  add(event: TraceEvent): void {
    if (event.kind === 'crash') this.#armed.delete(event.server);
    else if (event.kind === 'step') this.#armed.set(event.server, this.#after(event));
    else if (event.kind === 'world' && event.change?.type === 'clock') {
      this.#clockRates.set(event.change.server, event.change.rate);
    }
  }

  #after({ at, server, input, effects }: StepEvent): TimerTimes {
    const times: { -readonly [Timer in TimerName]?: number } = { ...this.of(server) };
    if (input.type === 'electionTimeout') delete times.election;
    if (input.type === 'heartbeatTimeout') delete times.heartbeat;
    for (const effect of effects) {
      if (effect.type === 'cancelTimer') delete times[effect.timer];
      if (effect.type !== 'setTimer') continue;
      const delay = timerDelay(effect.ms, this.#clockRates.get(server) ?? 1);
      // Add in whole microseconds, as the simulator does, and convert back to milliseconds.
      times[effect.timer] = (Math.round(at * 1000) + delay) / 1000;
    }
    return times;
  }
}
