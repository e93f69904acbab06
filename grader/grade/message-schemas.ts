/**
 * The parts from which the schemas of messages are built. A worker or a reader may have been taken over by a submission,
 * so each text and list in its messages has a limit.
 */
import * as v from 'valibot';
import { isRecord } from '../base/objects.ts';

/** The schema of a message that becomes a value of this type. */
export type MessageSchema<Output> = v.GenericSchema<unknown, Output>;

export const textUpTo = (most: number) => v.pipe(v.string(), v.maxLength(most));

export const listOf = <Item extends v.GenericSchema>(item: Item, most: number) =>
  v.pipe(v.array(item), v.maxLength(most));

/** An object with these fields. Other fields are dropped. */
export const fieldsOf = <Fields extends v.ObjectEntries>(fields: Fields) =>
  // `v.object` alone would accept an array.
  v.pipe(v.unknown(), v.check(isRecord), v.object(fields));

/** An object whose field `kind` says what it is. */
export const messageOf = <Kind extends string, Fields extends v.ObjectEntries>(
  kind: Kind,
  fields: Fields,
) => fieldsOf({ kind: v.literal(kind), ...fields });

/**
 * An object with any keys, and at most `most` of them. `v.record` would accept an array, and would skip keys such as
 * `constructor`, which can be names in a student's code.
 */
export const recordOf = <Value>(
  key: MessageSchema<string>,
  value: MessageSchema<Value>,
  most = Number.POSITIVE_INFINITY,
) =>
  v.pipe(
    v.custom<Readonly<Record<string, unknown>>>(isRecord),
    v.transform((record): unknown => Object.entries(record)),
    listOf(v.tuple([key, value]), most),
    v.transform((entries) => Object.fromEntries(entries)),
  );

/** An optional field whose invalid value counts as missing. */
export const lenient = <Field extends v.GenericSchema>(field: Field) =>
  v.fallback(v.optional(field), undefined);

/** Returns the value as the schema has cleaned it, or `null` if it is invalid. */
export function parseMessage<Schema extends v.GenericSchema>(
  schema: Schema,
  value: unknown,
): v.InferOutput<Schema> | null {
  const result = v.safeParse(schema, value, { abortEarly: true });
  return result.success ? result.output : null;
}
