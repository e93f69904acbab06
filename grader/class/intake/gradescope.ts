/** Reads the file in which Gradescope names the students of each submission. */

import { parseAllDocuments } from 'yaml';
import { isObject } from '../../base/objects.ts';
import type { Person } from '../formats/person.ts';
import type { ListedFacts } from '../uploads/uploads.ts';
import { defined } from './people.ts';

export const GRADESCOPE_METADATA = 'submission_metadata.yml';

export interface GradescopeSubmission {
  readonly people: readonly Person[];
  readonly submitted: string | null;
  /** The due date of each student who has a known one. The kit's autograder records it in its results. */
  readonly dues: readonly ListedFacts[];
}

/** Returns the submissions by the names of their folders. Unknown fields are ignored, such as the score. */
export function readGradescope(text: string): ReadonlyMap<string, GradescopeSubmission> {
  const submissions = new Map<string, GradescopeSubmission>();
  // An export can consist of several documents.
  for (const document of parseAllDocuments(text, { uniqueKeys: false, logLevel: 'silent' })) {
    const content: unknown = document.toJS();
    for (const [folder, fields] of entriesOf(content)) {
      const {
        ':submitters': submitters,
        ':created_at': created,
        ':results': results,
      } = Object.fromEntries(entriesOf(fields));
      const people = Array.isArray(submitters) ? submitters.map(personOf) : [];
      submissions.set(folder, {
        people,
        dues: duesIn(results, people),
        submitted: created === undefined ? null : timeOf(`${created}`),
      });
    }
  }
  return submissions;
}

function duesIn(results: unknown, people: readonly Person[]): readonly ListedFacts[] {
  const field = (value: unknown, name: string): unknown =>
    entriesOf(value).find(([key]) => key.replace(/^:/, '').toLowerCase() === name)?.[1];
  const dues = field(field(results, 'extra_data'), 'dues');
  return people.flatMap((person) => {
    const due = field(dues, person.email?.toLowerCase() ?? '');
    const unknownTimes = { submitted: null, unseen: null, isDraft: false };
    if (typeof due !== 'string') return [];
    return { ...unknownTimes, person, source: GRADESCOPE_METADATA, dues: [due] };
  });
}

function personOf(submitter: unknown): Person {
  const fields = new Map(entriesOf(submitter).map(([name, value]) => [name, value ?? undefined]));
  const text = (name: string): string | undefined => {
    const value = fields.get(name);
    return value === undefined || value === '' ? undefined : `${value}`;
  };
  return defined({ name: text(':name'), student: text(':sid'), email: text(':email') });
}

function entriesOf(value: unknown): readonly (readonly [string, unknown])[] {
  return isObject(value) ? Object.entries(value) : [];
}

/** Converts a time as Ruby writes it, such as `2026-11-30 22:15:00.237000000 Z`. */
function timeOf(text: string): string {
  const [, date, clock, zone = ''] =
    /^(\d{4}-\d\d-\d\d)[ T](\d\d:\d\d:\d\d)(?:\.\d+)? ?(Z|UTC|[+-]\d\d:?\d\d)?$/.exec(text) ?? [];
  return date === undefined ? text : `${date}T${clock}${zone === 'UTC' ? 'Z' : zone}`;
}
