/**
 * Applies late penalties to stored grades. The stored grades do not change, so you can change the policy and apply it
 * again.
 */
import { Ajv2020, type ErrorObject } from 'ajv/dist/2020.js';
import { DAY_MS, offsetIn, splitZone } from '../../grade/course/zones.ts';
import { counted } from '../../run/report/words.ts';
import { type FileContent, JsonError, readJson } from '../../trace/saved-json.ts';
import { OWN_SCHEMA } from '../../trace/schemas.ts';
import { ClassError } from '../class-error.ts';
import { findPerson } from '../intake/people.ts';
import { clockOf, hasClock, readDue, readTime, zoneOf } from '../intake/times.ts';
import { printable } from '../intake/unreadable.ts';
import { type Deadline, deadlineOf } from './deadline.ts';
import type { Student, StudentLab } from './students.ts';

const DAYS = { type: 'number', minimum: 0 } as const;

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
  /** The due date of each lab. */
  due: { ...BY_LAB, additionalProperties: { type: 'string' } },
  /** Additional days for individual students: one number for all labs, or a number for each lab. */
  extensions: {
    type: 'object',
    additionalProperties: {
      ...BY_LAB,
      ...DAYS,
      type: ['number', 'object'],
      additionalProperties: DAYS,
    },
  },
} as const;

export interface LatePolicy extends Readonly<Record<keyof typeof POLICY, number>> {
  readonly budgetDays?: number;
  readonly due?: Readonly<Record<string, string>>;
  readonly extensions?: Readonly<Record<string, number | Readonly<Record<string, number>>>>;
}

const isPolicy = new Ajv2020({ ...OWN_SCHEMA, allowUnionTypes: true }).compile<LatePolicy>({
  type: 'object',
  properties: { ...POLICY, ...OPTIONAL },
  required: Object.keys(POLICY),
  additionalProperties: false,
});

export function readPolicy(content: FileContent): LatePolicy {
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
    `the late policy is not valid (${problem.trim()}); write it like this: ${example}`,
  );
}

function problemOf({ instancePath, message, propertyName, params }: ErrorObject): string {
  const { additionalProperty } = params;
  if (additionalProperty !== undefined) return `the field "${additionalProperty}" is unknown`;
  if (propertyName !== undefined) return `"${propertyName}" is not a lab such as "2A"`;
  return `${instancePath} ${message}`;
}

const MINUTE = 60_000;

/** Returns the number of started late days, free days included. By default, the time counts from the due date. */
export function daysLate(
  policy: LatePolicy,
  time: number,
  deadline: Deadline = (days) => days * DAY_MS,
): number {
  const lateMs = time - deadline(0);
  if (lateMs <= policy.graceMinutes * MINUTE) return 0;
  // A change of the clocks moves the end of a day by less than a day.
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
  return Math.max(0, 100 - Math.max(0, days - policy.freeDays - budget) * policy.percentPerDay);
}

/** Rounds down to a tenth, like all points. */
export function pointsKept(earned: number, percent: number): number {
  return Math.floor(Math.round(earned * 10 * percent) / 100) / 10;
}

/** A lab after the deduction. The points for individual scenarios do not change. */
export interface KeptLab extends StudentLab {
  /** The points before the deduction. */
  readonly earned: number;
  readonly days: number;
  readonly percent: number;
}

export interface KeptStudent extends Student {
  readonly labs: readonly KeptLab[];
}

export interface LateRules {
  readonly policy: LatePolicy;
  /** The due date of all labs for which the policy has none, with a time zone. */
  readonly due: string | null;
  /** The rows of the lists that match no student, for the error message. */
  readonly unknownRows?: readonly string[];
  /** The time of a submission, if a list has it. */
  submittedBy(student: Student, lab: StudentLab): string | null;
  /** Gets the lines about late days that are in doubt. */
  readonly warn?: ((line: string) => void) | undefined;
}

/**
 * Applies a policy to all grades.
 *
 * @throws ClassError if a due date or the time of a submission is missing.
 */
export function afterPolicy(all: readonly Student[], rules: LateRules): readonly KeptStudent[] {
  const { policy } = rules;
  const extensions = extensionsOf(all, policy);
  const missing: string[] = [];
  const doubts: (readonly [doubt: string, about: string])[] = [];
  const kept = all.map((student) => {
    const extended = extensions.get(student);
    const labs = student.labs.map((lab) => {
      const { id } = lab.grade;
      const due = dueOf(id, rules);
      const deadline = deadlineOf(due);
      if (!hasClock(due)) doubts.push([DUE_WITHOUT_CLOCK, `lab ${id}`]);
      const listed = rules.submittedBy(student, lab);
      const submitted = listed ?? lab.submitted;
      if (submitted === null && lab.isLate !== false) missing.push(student.id);
      if (submitted === null) return { lab, due: deadline(0), days: 0 };
      const extra = typeof extended === 'number' ? extended : (extended?.[id] ?? 0);
      if (listed !== null) refuseFarTime(listed, { student, due, extra });
      const daysAt = (time: number): number =>
        daysLate(policy, time, (days) => deadline(extra + days));
      const days = daysAt(readTime(submitted, zoneOf(due)));
      const [doubt, time] = otherReading(submitted, due) ?? [];
      if (doubt !== undefined && time !== undefined && daysAt(time) !== days) {
        const count = `${days} or ${daysAt(time)} days late`;
        doubts.push([doubt, `${printable(student.id)} (lab ${id}: ${count})`]);
      }
      return { lab, due: deadline(0), days };
    });
    return { ...student, labs: withBudget(labs, policy) };
  });
  for (const kind of new Set(doubts.map(([doubt]) => doubt))) {
    const names = new Set(doubts.flatMap(([doubt, about]) => (doubt === kind ? about : [])));
    rules.warn?.(`${kind}: ${[...names].join(', ')}.`);
  }
  if (missing.length === 0) return kept;
  const { unknownRows = [] } = rules;
  const advice =
    unknownRows.length === 0
      ? 'list their times in a file, and name it with --submitted'
      : `these rows of --submitted match nobody: ${quoted(unknownRows)}. Use the names from the first column of grades.csv`;
  throw new ClassError(`no submission time found for ${quoted(missing)}; ${advice}`);
}

/** Longer than a course, and short enough to notice a wrong year. */
const DISTANCE_DAYS_MAX = 300;

function refuseFarTime(
  time: string,
  { student, due, extra }: { student: Student; due: string; extra: number },
): void {
  const days = Math.round((readTime(time, zoneOf(due)) - readDue(due)) / DAY_MS);
  if (-DISTANCE_DAYS_MAX <= days && days <= DISTANCE_DAYS_MAX + extra) return;
  throw new ClassError(
    `the time "${printable(time)}" of ${printable(student.id)} is ${Math.abs(days)} days ${days < 0 ? 'before' : 'after'} the due date ${due}; correct the list of times or the due date`,
  );
}

/** Returns a line with the offset of each due date in a named zone. An old Node.js can have outdated rules for it. */
export function offsetLines(
  all: readonly Student[],
  rules: Pick<LateRules, 'policy' | 'due'>,
): readonly string[] {
  const ids = new Set(all.flatMap(({ labs }) => labs.map(({ grade }) => grade.id)));
  return [...ids].sort().flatMap((id) => {
    const due = dueOf(id, rules);
    const { name } = splitZone(due);
    if (name === undefined) return [];
    return `Lab ${id} is due ${due}, at the offset ${offsetIn(name, readDue(due))} (zone data ${process.versions['tz']} of Node.js).`;
  });
}

/** Lists names. A name such as `Lovelace, Ada` gets quotes. */
function quoted(names: readonly string[]): string {
  return [...new Set(names)].map((name) => (name.includes(',') ? `"${name}"` : name)).join(', ');
}

/** Returns the extensions of each student who has any. */
function extensionsOf(all: readonly Student[], { extensions = {} }: LatePolicy) {
  const found = new Map<Student, number | Readonly<Record<string, number>>>();
  for (const [name, days] of Object.entries(extensions)) {
    const person = findPerson(
      name,
      {},
      all.map((one) => one.person),
    );
    const student = all.find((one) => one.id === name || one.person === person);
    if (student === undefined) {
      throw new ClassError(
        `the late policy has an extension for ${name}, but this name matches no student, or more than one; use the name from the first column of grades.csv`,
      );
    }
    found.set(student, days);
  }
  return found;
}

function dueOf(lab: string, { policy, due }: Pick<LateRules, 'policy' | 'due'>): string {
  const own = policy.due?.[lab] ?? due;
  if (own !== null) return own;
  throw new ClassError(
    `lab ${lab} has no due date; add it to the late policy or the course file, or add --due <time>`,
  );
}

const DUE_WITHOUT_CLOCK = 'A due date without a time of day counts as 00:00; add the time for';
const WITHOUT_CLOCK =
  'A date without a time of day counts as 00:00. The missing time decides for these students';
const CLOCKS_CHANGED =
  'A late day has 24 hours, unless the due date names a zone such as Europe/Berlin. A change of the clocks may decide for these students';

/** Returns a doubt about the time of a submission, and the time that would count if the doubt is right. */
function otherReading(submitted: string, due: string): readonly [string, number] | null {
  const zone = zoneOf(due);
  const time = readTime(submitted, zone);
  if (!hasClock(submitted)) return [WITHOUT_CLOCK, time + DAY_MS - MINUTE];
  // Times in UTC say nothing about the local clocks.
  if (zone?.includes('/') || /^(Z|UTC|GMT)$/.test(zoneOf(submitted) ?? '')) return null;
  const byClock = readTime(due) + clockOf(submitted) - clockOf(due);
  return Math.abs(byClock - time) === 60 * MINUTE ? [CLOCKS_CHANGED, byClock] : null;
}

/** Spends the budget of late days on the labs in order of due date. A lab that earns no points uses none. */
function withBudget(
  labs: readonly { readonly lab: StudentLab; readonly due: number; readonly days: number }[],
  policy: LatePolicy,
): readonly KeptLab[] {
  let budget = policy.budgetDays ?? 0;
  return [...labs]
    .sort((one, other) => one.due - other.due)
    .map(({ lab, days }) => {
      const { earned } = lab.grade;
      const isLost = earned === 0 || days > policy.daysMax;
      const used = isLost ? 0 : Math.min(budget, Math.max(0, days - policy.freeDays));
      budget -= used;
      const percent = percentKept(policy, days, used);
      const grade = { ...lab.grade, earned: pointsKept(earned, percent) };
      return { ...lab, grade, earned, days, percent };
    });
}

/** Returns a note for each student who was late. */
export function lateNotes(all: readonly KeptStudent[]): ReadonlyMap<string, string> {
  const notes = all.map(({ id, labs }) => {
    const late = labs.filter(({ days }) => days > 0);
    const texts = late.map(({ grade, earned, days, percent }) => {
      const when = `Lab ${grade.id}: ${counted(days, 'day')} late`;
      return `${when}, so you keep ${percent} % of your points, ${grade.earned} of ${earned}.`;
    });
    const rest = 'The points for individual tests are shown without the deduction.';
    return [id, texts.length === 0 ? '' : [...texts, rest].join(' ')] as const;
  });
  return new Map(notes.filter(([, text]) => text !== ''));
}
