/** Schedules and Rafts for tests. */
import { fileURLToPath } from 'node:url';
import type { ServerId } from '../../../skeleton/contract/index.ts';
import { durability, safetyProperties } from '../../checkers/index.ts';
import { bundle, type Edit } from '../../sandbox/compile/bundle.ts';
import { load } from '../../sandbox/load/load.ts';
import type { Schedule, ScheduleStep } from '../schedule.ts';
import type { Judged } from './player.ts';

const REFERENCE = fileURLToPath(new URL('../../../reference/', import.meta.url));

/** The reference with edits, and all properties. */
export async function judgedReference(...edits: readonly Edit[]): Promise<Judged> {
  const subject = load(await bundle(REFERENCE, { edits }));
  return { subject, properties: [...safetyProperties, durability] };
}

/** A step without its id. */
type Unnumbered = ScheduleStep extends infer Step
  ? Step extends ScheduleStep
    ? Omit<Step, 'id'>
    : never
  : never;

/** A schedule for servers s1, s2 and s3. Its steps get the ids 1, 2 and so on. */
export function scheduleWith(...steps: readonly Unnumbered[]): Schedule {
  const servers: readonly ServerId[] = ['s1', 's2', 's3'];
  const run = { scenario: 'test', seed: 1, attempt: 1, servers, puppets: [], initial: servers };
  return {
    ...run,
    steps: steps.map((step, place) => ({ ...step, id: place + 1 }) as ScheduleStep),
  };
}
