/** A Raft with other timeouts than its own, for experiments such as Figure 16 of the paper. */
import type { Environment, Step, TimerName } from '../../skeleton/contract/index.ts';
import type { Subject } from './subject.ts';

/** For a timer, the range of milliseconds from which its duration is drawn each time that it is set. */
export type TimerRanges = Readonly<
  Partial<Record<TimerName, readonly [least: number, most: number]>>
>;

/**
 * Returns a submission that behaves like the given one, but sets its timers to random durations from these ranges.
 *
 * @throws RangeError unless 0 < least ≤ most, and both are finite.
 */
export function withTimers(subject: Subject, ranges: TimerRanges): Subject {
  for (const [timer, [least, most]] of Object.entries(ranges)) {
    if (least > 0 && least <= most && most < Infinity) continue;
    throw new RangeError(
      `timers.${timer} is [${least}, ${most}]; it must be [least, most] with 0 < least ≤ most`,
    );
  }
  return {
    boot(...start) {
      const booted = subject.boot(...start);
      // Wraps each handler. The last argument of every handler is its environment.
      const handlers = Object.entries(booted.raft).map(([name, handler]) => {
        if (!handler) return [name, handler];
        const wrapped = (...args: unknown[]): Step =>
          retimed(handler(...args), ranges, args.at(-1) as Environment);
        return [name, wrapped];
      });
      return { ...booted, raft: Object.fromEntries(handlers) };
    },
    explain: (thrown) => subject.explain(thrown),
    forRun: () => withTimers(subject.forRun?.() ?? subject, ranges),
  };
}

/**
 * Replaces the durations in the `setTimer` effects of a step. The simulator has not checked the step yet, so it may be
 * malformed. It then stays as it is, and the simulator reports it.
 */
function retimed(step: Step, ranges: TimerRanges, env: Environment): Step {
  if (!Array.isArray(step?.effects)) return step;
  const effects = (step.effects as Step['effects']).map((effect) => {
    const range = effect?.type === 'setTimer' && ranges[effect.timer];
    if (!range) return effect;
    const [least, most] = range;
    return { ...effect, ms: least + env.random() * (most - least) };
  });
  return { ...step, effects };
}
