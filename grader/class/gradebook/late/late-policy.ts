/** The late policy: its file, and the points that a late submission keeps. */

import { parse, type ValueNode } from '@humanwhocodes/momoa';
import { Ajv2020, type ErrorObject } from 'ajv/dist/2020.js';
import { decodeText } from '../../../base/decode.ts';
import { type FileContent, JsonError, readJson } from '../../../base/saved-json.ts';
import { visible } from '../../../base/text/visible.ts';
import { counted } from '../../../base/text/words.ts';
import type { CourseLatePolicy } from '../../../grade/course/course.ts';
import { EXTENSION_DATE } from '../../../grade/course/read-late.ts';
import { DAY_MS } from '../../../grade/course/zones.ts';
import { OWN_SCHEMA } from '../../../trace/schemas.ts';
import { ClassError } from '../../class-error.ts';
import { shownName } from '../../intake/unreadable.ts';
import type { Deadline } from './deadline.ts';

const DAYS = { type: 'number', minimum: 0 } as const;

/** The schema of an object whose keys are labs, such as `2A`. */
const BY_LAB = { type: 'object', propertyNames: { pattern: '^[0-9A-Z]+$' } } as const;

const POLICY = {
  version: { const: 1 },
  /** Minutes after the deadline in which a submission is still on time. */
  graceMinutes: { type: 'number', minimum: 0 },
  /** Late days without penalty, per lab. */
  freeDays: { type: 'integer', minimum: 0 },
  /** The percentage that each started late day deducts from the points. */
  percentPerDay: { type: 'number', minimum: 0, maximum: 100 },
  /** A submission that is later than this earns 0 points. */
  daysMax: { type: 'integer', minimum: 0 },
} as const;

const OPTIONAL = {
  /** Additional late days without penalty, for all labs together. */
  budgetDays: { type: 'integer', minimum: 0 },
  /** The points of which a late day takes its percentage. */
  of: { enum: ['earned', 'possible'] },
  /** The due date of each lab. */
  due: { ...BY_LAB, additionalProperties: { type: 'string' } },
  /** Additional days for individual students: one number for all labs, or a number or a date for each lab. */
  extensions: {
    type: 'object',
    // A validator applies the keywords of `BY_LAB` only to an object, and those of `DAYS` only to a number.
    additionalProperties: {
      ...BY_LAB,
      ...DAYS,
      type: ['number', 'object'],
      additionalProperties: { ...DAYS, type: ['number', 'string'], pattern: EXTENSION_DATE.source },
    },
  },
} as const;

interface PolicyFile extends Omit<CourseLatePolicy, 'places'> {
  readonly due?: Readonly<Record<string, string>>;
}

export interface LatePolicy extends PolicyFile, CourseLatePolicy {
  readonly file: string;
}

const isPolicy = new Ajv2020({ ...OWN_SCHEMA, allowUnionTypes: true }).compile<PolicyFile>({
  type: 'object',
  properties: { ...POLICY, ...OPTIONAL },
  required: Object.keys(POLICY),
  additionalProperties: false,
});

/**
 * Reads the file of `--late`.
 *
 * @param labs - The ids of all labs of the kit.
 * @throws ClassError if the content is no policy, or if a part of it could have no effect.
 */
export function readPolicy(
  content: FileContent,
  file: string,
  labs: readonly string[],
): LatePolicy {
  const policy = validPolicy(content);
  // The schema sees neither repeated keys nor line numbers. So a second pass visits the syntax tree. It refuses
  // repeated keys and unknown labs, and notes the line of each extension.
  const places = new Map<string, string>();
  const { body } = parse(decodeText(Buffer.from(content)), {
    mode: 'jsonc',
    allowTrailingCommas: true,
  });
  const visit = (node: ValueNode, path: readonly string[]): void => {
    const seen = new Set<string>();
    for (const { name, value, loc } of node.type === 'Object' ? node.members : []) {
      const key = name.type === 'String' ? name.value : name.name;
      const place = `${file}:${loc.start.line}`;
      if (seen.has(key))
        throw new ClassError(`${place}: "${shownName(key)}" appears twice; keep one`);
      seen.add(key);
      // The keys directly in `extensions` are students. All other nested keys are labs.
      if (path.join() === 'extensions') places.set(key, place);
      else if (path.length > 0 && !labs.includes(key)) {
        throw new ClassError(`${place}: there is no lab "${key}"; write one of ${labs.join(', ')}`);
      }
      visit(value, [...path, key]);
    }
  };
  visit(body, []);
  return { ...policy, file, places };
}

function validPolicy(content: FileContent): PolicyFile {
  let problem: string;
  try {
    const document = readJson(content);
    if (isPolicy(document)) return document;
    [problem = ''] = (isPolicy.errors ?? []).map(problemOf);
  } catch (error) {
    if (!(error instanceof JsonError)) throw error;
    problem = `it is not JSON: ${error.message}`;
  }
  const example =
    '{"version": 1, "graceMinutes": 15, "freeDays": 0, "percentPerDay": 10, "daysMax": 5}';
  throw new ClassError(
    `the late policy is not valid (${visible(problem.trim())}); write it like this: ${example}`,
  );
}

function problemOf({ instancePath, message, propertyName, params }: ErrorObject): string {
  const { additionalProperty } = params;
  if (additionalProperty !== undefined) return `the field "${additionalProperty}" is unknown`;
  if (propertyName !== undefined) return `"${propertyName}" is not a lab such as "2A"`;
  return `${instancePath} ${message}`;
}

export const MINUTE_MS = 60_000;

/**
 * Returns the number of started late days, free days included.
 *
 * @param deadline - Gives the end of each day after the due date. Without it, `time` is the delay in milliseconds.
 */
export function daysLate(
  policy: LatePolicy,
  time: number,
  deadline: Deadline = (days) => days * DAY_MS,
): number {
  const lateMs = time - deadline(0);
  if (lateMs === Infinity) return Infinity;
  if (lateMs <= policy.graceMinutes * MINUTE_MS) return 0;
  // A day can have 23 or 25 hours. So the count begins one day below the estimate, and goes up from there.
  let days = Math.max(1, Math.ceil(lateMs / DAY_MS) - 1);
  while (deadline(days) < time) days += 1;
  return days;
}

/**
 * Returns the percentage of the points that a submission keeps.
 *
 * @param budget - Additional late days without penalty.
 */
export function percentKept(policy: LatePolicy, days: number, budget = 0): number {
  if (days > policy.daysMax) return 0;
  const chargedDays = Math.max(0, days - policy.freeDays - budget);
  return Math.max(0, 100 - chargedDays * policy.percentPerDay);
}

/** Returns a percentage of the points, rounded down to a tenth like all points. */
export function pointsKept(earned: number, percent: number): number {
  // Without the first rounding, an error of floating point could cost a tenth.
  const thousandths = Math.round(earned * 10 * percent);
  return Math.floor(thousandths / 100) / 10;
}

/** The points of a lab before the late penalty, and those for a full score. */
export interface PointsAtStake {
  readonly points: number;
  readonly possible: number;
}

/** Returns the points that a lab keeps with a result of `percentKept`. */
export function afterPenalty(
  { of }: LatePolicy,
  { points, possible }: PointsAtStake,
  percent: number,
): number {
  if (of !== 'possible' || percent === 100) return pointsKept(points, percent);
  const lost = (possible * (100 - percent)) / 100;
  return pointsKept(Math.max(0, points - lost), 100);
}

/** The late penalty in points. */
export function pointsLost(points: number, kept: number): number {
  return Math.round(10 * (points - kept)) / 10;
}

/**
 * Returns a sentence such as `Penalty: 1 day free, 10 % off for each of 2 days.`
 *
 * @param used - The days that the budget pays for.
 */
export function penaltyText(policy: LatePolicy, days: number, used: number): string {
  if (days > policy.daysMax) return `After ${counted(policy.daysMax, 'day')}, no points are left.`;
  const free = Math.min(days, policy.freeDays);
  const charged = days - free - used;
  const parts = [
    free > 0 && `${counted(free, 'day')} free`,
    used > 0 && `${counted(used, 'day')} from the budget of late days`,
    charged > 0 &&
      `${policy.percentPerDay} %${policy.of === 'possible' ? ' of the possible points' : ''} off for ${charged === 1 ? '1 day' : `each of ${charged} days`}`,
  ];
  return `Penalty: ${parts.filter(Boolean).join(', ')}.`;
}
