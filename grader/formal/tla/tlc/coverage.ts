/** Reads how often TLC has taken each action. */
import { CODE, messagesOf } from './messages.ts';

/** The number of steps of each action of `Next`. */
export type Coverage = ReadonlyMap<string, number>;

/**
 * Matches `<MCRestart line 103, col 1 to … of module MCRaft>: 5:40`, and captures the action and its 40 steps. The 5
 * counts the new states that they found.
 */
const ACTION_COUNT = /^<(\S+) line .*>: \d+:(\d+)$/;

/**
 * Reads the last coverage report of a run; empty if there is none. `MCRestart` counts as `Restart`.
 *
 * @param allows - Whether the model allows an action. If not, the action is left out unless it was taken.
 */
export function coverageOf(output: string, allows = (_action: string) => true): Coverage {
  const messages = messagesOf(output);
  const begin = messages.findLastIndex(({ code }) => code === CODE.coverageStart);
  const counts = messages.slice(begin + 1).flatMap(({ code, text }) => {
    const [, name, steps] = ACTION_COUNT.exec(text) ?? [];
    if (code !== CODE.coverage || name === undefined) return [];
    if (steps === '0' && !allows(name)) return [];
    return [[name.replace(/^MC(?=[A-Z])/, ''), Number(steps)] as const];
  });
  return together(counts);
}

/** Adds up the steps of several runs. */
export function mergeCoverage(runs: readonly Coverage[]): Coverage {
  return together(runs.flatMap((run) => [...run]));
}

/** Adds up entries with the same name: TLC may report an action once for each server. */
function together(counts: readonly (readonly [string, number])[]): Coverage {
  const sums = new Map<string, number>();
  for (const [name, steps] of counts) sums.set(name, (sums.get(name) ?? 0) + steps);
  return sums;
}

/** Lists the steps of each action, and then the actions that were never taken. */
export function coverageLines(coverage: Coverage): readonly string[] {
  if (coverage.size === 0) return ['TLC counted no actions.'];
  const width = Math.max(...[...coverage.values()].map((steps) => String(steps).length));
  const table = [...coverage].map(([name, steps]) => `  ${String(steps).padStart(width)}  ${name}`);
  const never = [...coverage].filter(([, steps]) => steps === 0).map(([name]) => name);
  const verdict =
    never.length === 0 ? 'Every action was taken.' : `Never taken: ${never.join(', ')}.`;
  return ['Steps of each action:', ...table, verdict];
}
