/**
 * Writes a schedule as a JSON file with one line for each step, and reads it. `schedule.schema.json` has the format.
 */

import type { ValidateFunction } from 'ajv';
import { Ajv2020 } from 'ajv/dist/2020.js';
import type { ServerId } from '../../../skeleton/contract/index.ts';
import { WrongShape } from '../../sim/field.ts';
import { checkMessage } from '../../sim/shape.ts';
import {
  ADMINISTRATOR,
  type AdminRequest,
  isAdminRequest,
  isExtended,
} from '../../trace/administrator.ts';
import { complaint } from '../../trace/file.ts';
import { type FileContent, JsonError, readJson } from '../../trace/saved-json.ts';
import { OWN_SCHEMA } from '../../trace/schemas.ts';
import { nameOf } from '../../trace/server-name.ts';
import traceSchema from '../../trace/trace.schema.json' with { type: 'json' };
import type { PuppetStep, Schedule, ScheduleStep } from '../schedule.ts';
import schema from './schedule.schema.json' with { type: 'json' };

/** Thrown for a file that is not a valid schedule. The message names the step and the field. */
export class ScheduleError extends Error {
  override readonly name = 'ScheduleError';
}

/**
 * Returns the text of a schedule's file. It states the lowest version of the format that can hold the schedule, so that
 * earlier releases of the kit open it if they can.
 */
export function scheduleText(schedule: Schedule): string {
  const { steps, healing, ...run } = schedule;
  const version = versionOf(schedule);
  const head = Object.entries({
    ...(version > 1 && { version }),
    ...run,
    ...(healing && { healing }),
  }).map(([name, value]) => `  ${JSON.stringify(name)}: ${JSON.stringify(value)},`);
  const lines = steps.map((step) => `    ${JSON.stringify(step)}`).join(',\n');
  const list = lines === '' ? '[]' : `[\n${lines}\n  ]`;
  return ['{', ...head, `  "steps": ${list}`, '}', ''].join('\n');
}

/** Returns the first version of the format that has all the fields and values which this schedule uses. */
function versionOf({ healing, puppets, extended, slowDisks }: Schedule): number {
  if (extended !== undefined || slowDisks || healing?.links !== undefined) return 5;
  if (isExtended({ puppets })) return 4;
  if (healing === undefined) return 1;
  return healing.until === 'caught-up' || healing.despite !== undefined ? 3 : 2;
}

/** @throws {@link ScheduleError} */
export function readSchedule(content: FileContent): Schedule {
  const validate = fileValidator();
  const value = parsed(content);
  if (!validate(value)) throw new ScheduleError(complaint(validate.errors ?? [], 'the schedule'));
  const { version: _, ...fields } = value;
  const schedule = { ...fields, initial: value.initial ?? value.servers };
  checkReferences(schedule);
  return schedule;
}

type ScheduleFile = Omit<Schedule, 'initial'> &
  Partial<Schedule> & { readonly version?: 1 | 2 | 3 | 4 | 5 };
let compiled: ValidateFunction<ScheduleFile> | null = null;

/** The schema, compiled when the first schedule is read, because this takes a moment. */
function fileValidator(): ValidateFunction<ScheduleFile> {
  const options = { ...OWN_SCHEMA, discriminator: true, useDefaults: true, schemas: [traceSchema] };
  compiled ??= new Ajv2020(options).compile<ScheduleFile>(schema);
  return compiled;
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
      requireKnown([step.message.from, step.message.to], where);
      if (step.does === 'say') checkSaid(step, puppets, where);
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
  if (!puppets.includes(message.from)) {
    const text = `${where} lets ${nameOf(message.from)} say something, but it is not in \`puppets\``;
    throw new ScheduleError(text);
  }
  try {
    checkMessage(message, null);
  } catch (error) {
    if (error instanceof WrongShape) throw new ScheduleError(`${where}: ${error.message}`);
    throw error;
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
