/** Checks a course file against course.schema.json, and puts the first mistake into words. */

import { Ajv, type ErrorObject } from 'ajv';
import { isRecord } from '../../base/objects.ts';
import { didYouMean } from '../../base/text/similar-words.ts';
import { OWN_SCHEMA } from '../../trace/schemas.ts';
import schema from './course.schema.json' with { type: 'json' };
import type { CourseLatePolicy } from './course.ts';
import type { CourseSource, KeyPath } from './source.ts';

/** A list, or its only item. */
export type WrittenList = readonly string[] | string | null;

export interface WrittenLab {
  readonly title?: string;
  readonly weight?: number;
  readonly due?: string;
  readonly weights?: Readonly<Record<string, number>> | null;
  readonly drop?: WrittenList;
  readonly private?: WrittenList;
  readonly withheld?: number;
}

/** A course file as the instructor has written it, before `read.ts` fills in the defaults. */
export interface WrittenCourse {
  readonly labs?: Readonly<Record<string, WrittenLab | null>> | readonly string[];
  readonly language?: WrittenList;
  readonly safetyCap?: number;
  readonly late?: Partial<CourseLatePolicy> | 'platform' | '' | null;
  readonly keep?: Readonly<Record<string, WrittenList>> | null;
  readonly gradedIndividually?: WrittenList;
  readonly moodleAttempts?: 'manual' | 'automatic';
  readonly corrections?: string;
  readonly aboveMaximum?: 'cap' | 'allow';
  readonly gradebook?:
    | readonly {
        readonly column: string;
        readonly points?: number;
        readonly labs?: WrittenList;
        readonly extraCredit?: WrittenList;
      }[]
    | null;
}

const TYPES: Readonly<Record<string, string>> = {
  number: 'a number such as 2 or 0.5',
  integer: 'a whole number',
  string: 'a text',
  array: 'a list',
  object: 'indented lines of the form "key: value"',
};

const ajv = new Ajv({
  ...OWN_SCHEMA,
  coerceTypes: true,
  allowUnionTypes: true,
  allErrors: true,
  verbose: true,
});

/**
 * Returns the data of the file, with numbers where the schema has numbers.
 *
 * @throws CourseError if the data does not fit the schema.
 */
export function checkShape(source: CourseSource): WrittenCourse {
  const { data } = source;
  if (!isRecord(data) || !('version' in data)) {
    source.refuse([], 'the line "version: 1" is missing. For an example: npx raft-lab course init');
  }
  // Each version only adds keys, so they also work in a file that still says 1.
  if (!schema.properties.version.enum.includes(Number(data['version']))) {
    source.refuse(['version'], 'this kit reads only course files of the versions 1 to 5.');
  }
  refuseThousands(source, data, []);
  // Ajv compiles a schema only once.
  const fits = ajv.compile<WrittenCourse>(schema);
  if (fits(data)) return data;
  const errors = fits.errors ?? [];
  // A misspelled key gives two errors: one key is unknown, and one is missing. The first is the more helpful.
  const error = errors.find(({ keyword }) => keyword === 'additionalProperties') ?? errors[0];
  if (error === undefined) throw new Error('a course file was refused without a cause');
  return refuseShape(source, error);
}

/** Throws a `CourseError` that puts an error of Ajv into words. */
function refuseShape(source: CourseSource, error: ErrorObject): never {
  // Ajv gives the place as a JSON Pointer, such as `/labs/2A/weight`, in which `~1` and `~0` are escapes.
  const keys = error.instancePath.split('/').slice(1);
  const path = keys.map((key) => key.replaceAll('~1', '/').replaceAll('~0', '~'));
  const { additionalProperty: unknownKey } = error.params;
  if (unknownKey !== undefined) {
    source.refuse([...path, unknownKey], describeUnknownKey(unknownKey, error));
  }
  const [top, key = ''] = path;
  // A setting such as `weight` stands in the place of a lab's id.
  if (top === 'labs' && path.length === 2 && isKey(key)) {
    source.refuse(path, `"${key}" is not a lab. Check its indentation.`);
  }
  // `labs` is a list, and one of its items is more than an id.
  if (top === 'labs' && error.schemaPath.endsWith('labs/items/type')) {
    source.refuse(path, `"labs" must be ${TYPES['object']}, such as "2A:", without dashes.`);
  }
  // The message names the innermost key, and not the index of a list item.
  const name = path.findLast((key) => !/^\d+$/.test(key));
  return source.refuse(path, `"${name}" ${describeError(error)}.`);
}

/** Matches a number that may be meant as thousands, such as `1.000` or `10.080`. */
const LIKE_THOUSANDS = /^[1-9]\d?\.\d\d0$/;

/**
 * Refuses a number such as `1.000`. In some countries it means a thousand, but YAML reads it as 1. Only `points` and
 * `graceMinutes` can be that large.
 */
function refuseThousands(source: CourseSource, value: unknown, path: KeyPath): void {
  if (typeof value === 'object') {
    for (const [key, one] of Object.entries(value ?? {}))
      refuseThousands(source, one, [...path, key]);
    return;
  }
  const canBeLarge = path.at(-1) === 'points' || path.at(-1) === 'graceMinutes';
  if (canBeLarge && LIKE_THOUSANDS.test(`${value}`)) {
    const meant = `${value}`.replace('.', '');
    source.refuse(path, `"${value}" can mean ${meant} or ${Number(value)}. Write one of these.`);
  }
}

function describeUnknownKey(key: string, { parentSchema }: ErrorObject): string {
  const known = Object.keys(parentSchema?.['properties'] ?? {});
  const advice = isKey(key) ? ' Check its indentation.' : didYouMean(key, known);
  return `the key "${key}" is unknown here.${advice} Keys: ${known.join(', ')}.`;
}

/** True if the schema has this key at any level. There, the definition of a key begins with its description. */
function isKey(key: string): boolean {
  return JSON.stringify(schema).includes(`"${key}":{"description"`);
}

function describeError({ keyword, params, data, message }: ErrorObject): string {
  if (data === '' || keyword === 'minItems') return 'has no value';
  const found = typeof data === 'object' ? '' : `, not "${data}"`;
  const { type, limit, missingProperty } = params;
  switch (keyword) {
    case 'type': {
      // The schema can allow several types. The message names the first.
      const [firstType] = [type].flat();
      return `must be ${TYPES[firstType]}${found}`;
    }
    case 'enum':
      return `must be ${params['allowedValues'].join(' or ')}${found}`;
    case 'pattern':
      return `must be platform, or ${TYPES['object']}${found}`;
    case 'required':
      return `needs the key "${missingProperty}"`;
    case 'minimum':
      return `must be at least ${limit}${found}`;
    case 'exclusiveMinimum':
      return `must be more than ${limit}${found}`;
    case 'maximum':
      return `must be at most ${limit}${found}`;
    default:
      return message ?? 'is not valid';
  }
}
