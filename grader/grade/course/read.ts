/**
 * Reads a course file, and turns it into a `Course`.
 *
 * `source.ts` parses the YAML, and `shape.ts` checks the keys and the types. This file checks the meaning of the
 * values, and fills in the defaults. Each error names its line. The ids of scenarios are checked later, in `apply.ts`,
 * when the private ones are known.
 */
import { readFile } from 'node:fs/promises';
import { dirname, isAbsolute, join, resolve } from 'node:path';
import type { FileContent } from '../../base/saved-json.ts';
import type { Lab } from '../../run/lab.ts';
import {
  type Course,
  type CourseColumn,
  CourseError,
  type CourseLab,
  SKELETON_LANGUAGES,
  type SkeletonLanguage,
} from './course.ts';
import { parseLatePolicy } from './read-late.ts';
import { checkShape, type WrittenCourse, type WrittenLab, type WrittenList } from './shape.ts';
import { CourseSource, type KeyPath } from './source.ts';
import { dueProblem, splitZone } from './zones.ts';

/** A text in the file, with the keys that lead to it. An error message gets its line from these keys. */
type Written = readonly [text: string, path: KeyPath];

/**
 * @param known - All labs of the kit. An optional one counts only if the file names it.
 * @throws CourseError with the file, the line and the cause.
 */
export async function readCourse(file: string, known: readonly Lab[]): Promise<Course> {
  const content = await readFile(file).catch(({ code }: NodeJS.ErrnoException) => {
    throw new CourseError(`Cannot read ${file} (${code}). To write one: npx raft-lab course init`);
  });
  return parseCourse(content, file, known);
}

/** See {@link readCourse}. */
export function parseCourse(content: FileContent, file: string, known: readonly Lab[]): Course {
  const source = new CourseSource(content, file);
  const written = checkShape(source);
  const ids = known.map(({ id }) => id);
  const defaultLabs = known.filter(({ isOptional }) => !isOptional).map(({ id }) => id);
  const labs = parseLabs(source, written.labs ?? defaultLabs, ids);
  const counting = labs.map(({ id }) => id);
  const corrections = written.corrections?.replaceAll('\\', '/');
  const labsAt = (list: WrittenList | undefined, path: KeyPath): readonly string[] =>
    parseLabIds(source, itemsOf(list, path), counting);
  const keep = Object.entries(written.keep ?? {}).map(([student, list]) => {
    const path = ['keep', student];
    return { student, labs: labsAt(list, path), place: source.placeOf(path) };
  });
  const gradedIndividually = labsAt(written.gradedIndividually, ['gradedIndividually']);
  return {
    file,
    labs,
    languages: parseLanguages(source, written),
    safetyCap: written.safetyCap ?? null,
    late: parseLatePolicy(source, written.late, {
      parseIds: (keys, path) =>
        parseLabIds(
          source,
          keys.map((key) => [key, [...path, key]]),
          counting,
        ),
      dueOf: (lab) => labs.find(({ id }) => id === lab)?.due ?? null,
    }),
    columns: parseColumns(source, written, counting),
    ...(corrections && {
      corrections: isAbsolute(corrections) ? corrections : join(dirname(file), corrections),
    }),
    ...(written.aboveMaximum && { aboveMaximum: written.aboveMaximum }),
    ...(written.moodleAttempts && { moodleAttempts: written.moodleAttempts }),
    ...(keep.length > 0 && { keep }),
    ...(gradedIndividually.length > 0 && { gradedIndividually }),
  };
}

/**
 * Returns the labs that count, in the kit's order. The file has a list of ids, or a map from each id to its settings.
 */
function parseLabs(
  source: CourseSource,
  written: NonNullable<WrittenCourse['labs']>,
  known: readonly string[],
): readonly CourseLab[] {
  const entries: readonly [string, string | WrittenLab | null][] = Object.entries(written);
  if (entries.length === 0) source.refuse(['labs'], '"labs" names no lab.');
  const named = entries.map(
    ([key, lab]): Written => [typeof lab === 'string' ? lab : key, ['labs', key]],
  );
  const ids = parseLabIds(source, named, known);
  const labs = entries.map(([key, lab], at) => {
    const hasSettings = typeof lab !== 'string' && lab !== null;
    return { id: ids[at] ?? key, ...parseLab(source, ['labs', key], hasSettings ? lab : {}) };
  });
  return labs.sort((one, other) => known.indexOf(one.id) - known.indexOf(other.id));
}

/** Matches a sequence of spaces, line breaks and other control characters. */
const BLANKS = /[\s\p{Cc}]+/gu;

function parseLab(source: CourseSource, path: KeyPath, lab: WrittenLab): Omit<CourseLab, 'id'> {
  const weights = Object.entries(lab.weights ?? {});
  const drop = itemsOf(lab.drop, [...path, 'drop']);
  const named = [...weights.map(([id]): Written => [id, [...path, 'weights', id]]), ...drop];
  refuseDuplicates(source, named, 'Give a scenario one weight, or drop it.');
  return {
    title: lab.title?.trim().replace(BLANKS, ' ') ?? null,
    weight: lab.weight ?? 1,
    due: lab.due === undefined ? null : parseDueDate(source, [lab.due, [...path, 'due']]),
    weights: Object.fromEntries(weights),
    drop: drop.map(([id]) => id),
    privateFiles: itemsOf(lab.private, [...path, 'private']).map(([file, at]) => ({
      path: resolve(dirname(source.file), file.replaceAll('\\', '/')),
      place: source.placeOf(at),
    })),
    withheld: lab.withheld ?? 0,
    place: source.placeOf(path),
    places: Object.fromEntries(named.map(([id, at]) => [id, source.placeOf(at)])),
  };
}

/**
 * Matches a time such as `2026-11-30 23:59` or `2026-11-30T23:59:00+01:00`. The groups are the day, the time of day,
 * its seconds, `Z` or `UTC`, and the hours and the minutes of an offset. All but the day are optional.
 */
const TIME =
  /^(\d{4}-\d\d-\d\d)(?:[T ]+(\d\d:\d\d)(:\d\d)?(?:\.0+)?)? *(?:(Z|UTC)|([+-]\d\d)(?::?(\d\d))?)?$/i;

/** Checks a due date, and returns it in the form `2026-11-30T23:59:00+01:00` or `2026-11-30T23:59:00 Europe/Berlin`. */
function parseDueDate(source: CourseSource, [text, path]: Written): string {
  const advice = 'Write it like 2026-11-30 23:59 Europe/Berlin or 2026-11-30T23:59:00+01:00';
  const refuse = (cause: string): never =>
    source.refuse(path, `the due date "${text}" ${cause}. ${advice}`);

  const { time: written, name: zoneName } = splitZone(text);
  const [, day, clock, seconds = ':00', utc, hours, minutes = '00'] =
    TIME.exec(written) ?? refuse('is in another notation');
  const hasZone = (utc ?? hours ?? zoneName) !== undefined;
  if (clock === undefined) refuse(`has no time of day${hasZone ? '' : ' and no time zone'}`);
  if (!hasZone) refuse('has no time zone');

  const local = `${day}T${clock}${seconds}`;
  // The offset is `undefined` if the date has only the name of a zone.
  const utcOffset = utc === undefined ? undefined : 'Z';
  const offset = hours === undefined ? utcOffset : `${hours}:${minutes}`;
  const time = Date.parse(`${local}${offset ?? 'Z'}`);
  // `Date` moves February 30 into March.
  if (Number.isNaN(time) || !new Date(`${day}`).toJSON().startsWith(`${day}`)) {
    refuse('does not exist');
  }
  if (zoneName === undefined) return `${local}${offset}`;

  // In a named zone, the date must mean exactly one instant, and agree with its own offset if it has one.
  const statedTime = offset === undefined ? undefined : time;
  const problem = dueProblem(zoneName, Date.parse(`${local}Z`), statedTime);
  if (problem !== null) refuse(problem);
  return `${local}${offset ?? ''} ${zoneName}`;
}

function parseLanguages(source: CourseSource, written: WrittenCourse): readonly SkeletonLanguage[] {
  const named = itemsOf(written.language, ['language']);
  refuseDuplicates(source, named, 'Keep one.');
  const advice = `Write ${SKELETON_LANGUAGES.join(' or ')}, or [${SKELETON_LANGUAGES.join(', ')}] if each student chooses.`;
  return named.map(
    ([text, path]) =>
      SKELETON_LANGUAGES.find((id) => id === text.toLowerCase()) ??
      source.refuse(path, `the kit has no skeleton for "${text}". ${advice}`),
  );
}

/**
 * Returns the columns of the gradebook. A column that names no labs gets all labs that are not extra credit.
 *
 * @param counting - The ids of the labs that count in the course.
 */
function parseColumns(
  source: CourseSource,
  { gradebook }: WrittenCourse,
  counting: readonly string[],
): readonly CourseColumn[] {
  const columns = gradebook ?? [];
  const names = columns.map(({ column }, at): Written => [column, ['gradebook', `${at}`]]);
  refuseDuplicates(source, names, 'List all its labs in one place.');
  const extra = columns.map(({ extraCredit }, at) =>
    parseLabIds(source, itemsOf(extraCredit, ['gradebook', `${at}`, 'extraCredit']), counting),
  );
  const required = counting.filter((id) => !extra.flat().includes(id));
  return columns.map(({ column, points = null, labs }, at) => {
    const named = itemsOf(labs, ['gradebook', `${at}`, 'labs']);
    const ids = named.length === 0 ? required : parseLabIds(source, named, counting);
    const alsoExtra = ids.find((id) => !required.includes(id));
    if (alsoExtra !== undefined)
      source.refuse(
        ['gradebook', `${at}`, 'labs'],
        `lab ${alsoExtra} is extra credit. Remove it from "labs" of this column.`,
      );
    if (ids.length === 0)
      source.refuse(['gradebook', `${at}`], 'the column needs a lab that is not extra credit.');
    const extraCredit = extra[at] ?? [];
    return { column, points, labs: ids, ...(extraCredit.length > 0 && { extraCredit }) };
  });
}

/** Returns the ids in upper case. Refuses those that are not among the known ones. */
function parseLabIds(
  source: CourseSource,
  named: readonly Written[],
  known: readonly string[],
): readonly string[] {
  refuseDuplicates(source, named, 'Keep one.');
  return named.map(
    ([text, path]) =>
      known.find((id) => id === text.toUpperCase()) ??
      source.refuse(path, `"${text}" is not one of the labs ${known.join(', ')}.`),
  );
}

function refuseDuplicates(source: CourseSource, named: readonly Written[], advice: string): void {
  const seen = new Set<string>();
  for (const [text, path] of named) {
    if (seen.has(text.toUpperCase())) source.refuse(path, `"${text}" appears twice. ${advice}`);
    seen.add(text.toUpperCase());
  }
}

/** Returns the items of a list. The file may have a single item in place of a list, or no value. */
function itemsOf(list: WrittenList | undefined, path: KeyPath): readonly Written[] {
  if (typeof list === 'string') return list === '' ? [] : [[list, path]];
  return (list ?? []).map((item, at) => [item, [...path, `${at}`]]);
}
