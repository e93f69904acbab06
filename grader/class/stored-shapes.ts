/** The schemas of the values that several files of a grading store. */
import * as v from 'valibot';
import { PERSON_FIELDS } from './formats/person.ts';
import { DOUBTFUL_MATCHES } from './record.ts';

/** A number that counts something, or a place in a list. */
export const COUNT = v.pipe(
  v.number(),
  v.safeInteger('must be an integer'),
  v.minValue(0, 'must be at least 0'),
);

export const PERSON = v.strictObject(v.entriesFromList(PERSON_FIELDS, v.exactOptional(v.string())));

export const MATCH = v.picklist(DOUBTFUL_MATCHES);
