/**
 * Turns a counterexample of the specification into a schedule: the same timeouts, deliveries and crashes, as inputs
 * that the grader can give to any Raft.
 */

import { type Feature, firstLabWith, type Lab } from '../../run/lab.ts';
import type { Counterexample, ScheduleStep } from '../../run/schedule.ts';
import { formatSchedule } from '../../run/search/file.ts';
import { scheduleOf } from '../../run/search/recorded.ts';
import { renumbered } from '../../run/search/simplify.ts';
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
  labs: readonly Lab[],
): Counterexample {
  const whole = scheduleOf(traceOf(name, states));
  // Crash steps are redundant: restarting a running server crashes it first.
  const steps = whole.steps.filter(({ does }) => does !== 'crash');
  const json = JSON.stringify([whole.initial, steps]);
  const isMentioned = (server: string): boolean => json.includes(JSON.stringify(server));
  const servers = whole.servers.filter(isMentioned);
  const schedule = renumbered({ ...whole, servers, steps });
  const features = steps.flatMap(({ does }) => FEATURE_OF[does] ?? []);
  // The contract has servers outside the first configuration only in labs with membership changes.
  if (servers.length > whole.initial.length) features.push('membership');
  return { name, lab: firstLabWith(labs, features).id, story, source, violates, schedule };
}

/** The features that a Raft needs for each kind of step. */
const FEATURE_OF: Readonly<Partial<Record<ScheduleStep['does'], Feature>>> = {
  clientRequest: 'replication',
  restart: 'crashes',
  takeSnapshot: 'snapshots',
  changeServers: 'membership',
};

/** The text of a file of counterexamples, with a line for each step. */
export function counterexamplesText(all: readonly Counterexample[]): string {
  const texts = all.map(({ schedule, ...about }) => {
    const head = Object.entries(about).map(
      ([name, value]) => `  ${JSON.stringify(name)}: ${JSON.stringify(value)},\n`,
    );
    const text = formatSchedule(schedule).trimEnd().replaceAll('\n', '\n  ');
    return `{\n${head.join('')}  "schedule": ${text}\n}`;
  });
  return `[\n${texts.join(',\n')}\n]\n`;
}
