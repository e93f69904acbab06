/** Turns a counterexample of the specification into a schedule, for any Raft. */
import type { LabId } from '../../skeleton/contract/index.ts';
import { scheduleText } from '../explore/file.ts';
import { scheduleOf } from '../explore/recorded.ts';
import { renumbered } from '../explore/simplify.ts';
import type { Counterexample, ScheduleStep } from '../run/schedule.ts';
import type { Weakening } from '../tla/tlc/models.ts';
import { traceOf } from './counterexample.ts';
import type { SpecState } from './spec-state.ts';

/**
 * Builds the schedule, omitting servers that get no input and belong to no configuration.
 *
 * @param states - The states of the counterexample, starting with the initial state.
 */
export function counterexampleOf(
  { name, story, source, violates }: Weakening,
  states: readonly SpecState[],
): Counterexample {
  const whole = scheduleOf(traceOf(name, states));
  // Crash steps are redundant: restarting a running server crashes it first.
  const steps = whole.steps.filter(({ does }) => does !== 'crash');
  const named = JSON.stringify([whole.initial, steps]);
  const servers = whole.servers.filter((server) => named.includes(JSON.stringify(server)));
  const schedule = renumbered({ ...whole, servers, steps });
  return { name, lab: labOf(steps), story, source, violates, schedule };
}

/** The first lab in which a submission handles all these steps. */
function labOf(steps: readonly ScheduleStep[]): LabId {
  const kinds = new Set(steps.map(({ does }) => does));
  if (kinds.has('changeServers')) return '2E';
  if (kinds.has('takeSnapshot')) return '2D';
  if (kinds.has('restart')) return '2C';
  return kinds.has('clientRequest') ? '2B' : '2A';
}

/** The text of a file of counterexamples, with a line for each step. */
export function counterexamplesText(all: readonly Counterexample[]): string {
  const texts = all.map(({ schedule, ...about }) => {
    const head = Object.entries(about).map(
      ([name, value]) => `  ${JSON.stringify(name)}: ${JSON.stringify(value)},\n`,
    );
    const text = scheduleText(schedule).trimEnd().replaceAll('\n', '\n  ');
    return `{\n${head.join('')}  "schedule": ${text}\n}`;
  });
  return `[\n${texts.join(',\n')}\n]\n`;
}
