/**
 * Writes a schedule as a JSON file with one line for each step, and reads it. `schedule-shape.ts` has the format.
 */

import { safeParse } from 'valibot';
import type { ServerId } from '../../../skeleton/contract/index.ts';
import { type FileContent, JsonError, readJson } from '../../base/saved-json.ts';
import { describeIssue } from '../../base/shape-issue.ts';
import { WrongShape } from '../../sim/field.ts';
import { checkMessage } from '../../sim/shape.ts';
import { ADMINISTRATOR, type AdminRequest, isAdminRequest } from '../../trace/administrator.ts';
import { nameOf } from '../../trace/server-name.ts';
import type { PuppetStep, Schedule, ScheduleStep } from '../schedule.ts';
import { type TimedSchedule, withoutTimes } from '../timed-schedule.ts';
import { SCHEDULE_SHAPE, SCHEDULE_VERSION } from './schedule-shape.ts';

/** Thrown for a file that is not a valid schedule. The message names the step and the field. */
export class ScheduleError extends Error {
  override readonly name = 'ScheduleError';
}

/** Returns the text of a schedule's file. */
export function scheduleText(schedule: TimedSchedule): string {
  return formatSchedule({ version: SCHEDULE_VERSION, ...schedule });
}

/** Returns JSON with a line for each field and each step. */
export function formatSchedule({
  steps,
  ...fields
}: TimedSchedule & { readonly version?: number }): string {
  const head = Object.entries(fields).flatMap(([name, value]) =>
    value === undefined ? [] : `  ${JSON.stringify(name)}: ${JSON.stringify(value)},`,
  );
  const lines = steps.map((step) => `    ${JSON.stringify(step)}`).join(',\n');
  const list = lines === '' ? '[]' : `[\n${lines}\n  ]`;
  return ['{', ...head, `  "steps": ${list}`, '}', ''].join('\n');
}

/**
 * Reads a schedule for a test, which needs no times.
 *
 * @throws {@link ScheduleError}
 */
export function readSchedule(content: FileContent): Schedule {
  return withoutTimes(readTimedSchedule(content));
}

/** @throws {@link ScheduleError} */
export function readTimedSchedule(content: FileContent): TimedSchedule {
  return checkSchedule(parsed(content));
}

/**
 * Checks the JSON of a schedule's file, and fills in the defaults.
 *
 * @throws {@link ScheduleError}
 */
export function checkSchedule(value: unknown): TimedSchedule {
  const result = safeParse(SCHEDULE_SHAPE, value, { abortEarly: true });
  if (!result.success) throw new ScheduleError(describeIssue(result.issues[0], 'the schedule'));
  const { version: _, ...fields } = result.output;
  const schedule = { ...fields, initial: fields.initial ?? fields.servers };
  checkReferences(schedule);
  return schedule;
}

function parsed(content: FileContent): unknown {
  try {
    return readJson(content);
  } catch (error) {
    throw error instanceof JsonError
      ? new ScheduleError(`not valid JSON: ${error.message}`)
      : error;
  }
}

/** Checks what a schema cannot express: names of servers, and references to earlier steps. */
function checkReferences({ servers, puppets, initial, steps, healing }: Schedule): void {
  const requireKnown = (names: readonly ServerId[], where: string): void => {
    const unknown = names.find((name) => !servers.includes(name));
    if (unknown === undefined) return;
    throw new ScheduleError(`${where} names ${nameOf(unknown)}, which is not in \`servers\``);
  };
  requireKnown(puppets, '`puppets`');
  requireKnown(initial, '`initial`');
  const linked = [...(healing?.servers ?? []), ...(healing?.links?.flat() ?? [])];
  requireKnown(linked, '`healing`');
  // A liveness check allows only one puppet: the administrator, as long as the check does not connect it.
  const hindersCheck = (puppet: ServerId): boolean =>
    puppet !== ADMINISTRATOR || linked.includes(puppet);
  if (healing && puppets.some(hindersCheck)) {
    throw new ScheduleError(
      '`healing` needs a cluster without `puppets`, because puppets do not act on their own',
    );
  }
  // The id 0 stands for the boot of the cluster.
  const earlier = new Set([0]);
  for (const [place, step] of steps.entries()) {
    const where = `\`steps[${place}]\``;
    if (earlier.has(step.id)) throw new ScheduleError(`${where} has the id of an earlier step`);
    const missing = referencesOf(step).find((id) => !earlier.has(id));
    if (missing !== undefined) {
      throw new ScheduleError(
        `${where} refers to step ${missing}, but no earlier step has this id`,
      );
    }
    earlier.add(step.id);
    if ('server' in step) {
      requireKnown([step.server], where);
    } else {
      if (step.does === 'say') checkSaid(step, puppets, where);
      requireKnown([step.message.from, step.message.to], where);
      if (step.does === 'say' && isAdminRequest(step.message))
        requireKnown(wantedBy(step.message, where), where);
    }
  }
}

/** The earlier steps that a step needs. */
function referencesOf(step: ScheduleStep): readonly number[] {
  if ('server' in step) return [];
  if (step.does === 'say') return step.after === undefined ? [] : [step.after];
  return [step.message.sentIn];
}

/** Checks that the sender of a `say` step is a puppet, and that its message is well-formed. */
function checkSaid({ message }: PuppetStep, puppets: readonly ServerId[], where: string): void {
  try {
    checkMessage(message, null);
  } catch (error) {
    if (error instanceof WrongShape) throw new ScheduleError(`${where}: ${error.message}`);
    throw error;
  }
  if (!puppets.includes(message.from)) {
    const text = `${where} lets ${nameOf(message.from)} say something, but it is not in \`puppets\``;
    throw new ScheduleError(text);
  }
}

/**
 * Checks the body of an administrator's request, because a malformed one would crash a correct Raft. Returns the
 * servers of the configuration that it asks for. A transfer has none, and its target may be unknown.
 */
function wantedBy({ name, body }: AdminRequest, where: string): readonly ServerId[] {
  const { to, voters, learners }: Record<string, unknown> = Object(body);
  if (name === 'TransferLeadership') {
    if (typeof to === 'string') return [];
    throw new ScheduleError(`${where}: the body of ${name} needs \`to\`, the name of a server`);
  }
  const all: unknown[] | null =
    Array.isArray(voters) && Array.isArray(learners) ? [...voters, ...learners] : null;
  if (all?.every((server) => typeof server === 'string')) return all;
  throw new ScheduleError(
    `${where}: the body of ${name} needs \`voters\` and \`learners\`, two lists of servers`,
  );
}
