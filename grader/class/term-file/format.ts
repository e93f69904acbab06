/**
 * The format of `term.json`, in which a term keeps the facts that its commands have read.
 *
 * Each fact about a student has a line of its own, so that the instructor can read it, and delete it.
 */
import { createHash } from 'node:crypto';
import * as v from 'valibot';
import { DELAY_UNITS } from '../lists/delay.ts';
import { COUNT, PERSON } from '../stored-shapes.ts';

/** The version that the kit writes. `upgrade/term-facts.ts` reads version 1. */
export const TERM_VERSION = 2;

const optional = v.exactOptional;
const text = v.string();
const texts = v.array(text);
const number = v.number();
const flag = v.boolean();

const time = v.pipe(text, v.isoTimestamp());

/** A graded upload: the hash of its code and, on Canvas, the name of its file and its late mark. */
const UPLOAD = v.strictObject({ code: text, file: optional(text), isLate: optional(flag) });

/** A row of a list. The fields without a comment are those of `TimeRow`. */
const ROW = v.strictObject({
  line: COUNT,
  person: PERSON,
  submitted: v.nullable(text),
  dues: optional(texts),
  isDraft: optional(flag),
  isReopened: optional(flag),
  lateBy: optional(v.array(number)),
  lateUnit: optional(v.picklist(DELAY_UNITS)),
  grade: optional(text),
  /** A time at which the student still had no upload, as a worksheet has proven. */
  missingAt: optional(time),
  /** The student's due dates in the version that this list has `displaced`, if they differ. `''` is an unknown one. */
  otherDues: optional(texts),
  /** The student's graded upload when `class gradebook` last read this row. `null` if there was none. */
  readWith: optional(v.nullable(UPLOAD)),
  /** The upload that this time belongs to. */
  timeOf: optional(UPLOAD),
});

/** The part of a list that is about one assignment. */
export const LIST = v.strictObject({
  file: text,
  /** Moodle's grading worksheet, Canvas's report of late work, or any other table. */
  kind: v.picklist(['worksheet', 'report', 'table']),
  /** A hash of the rows as they were read. A newer list removes those that it replaces. */
  hash: text,
  /** Set if the list may be an old download: the hash of the version before it. */
  displaced: optional(text),
  /** The longest `overdue` of its rows. It grows with each download, even if the hash stays. */
  overdue: optional(number),
  labs: texts,
  rows: v.array(ROW),
  /** The numbers that a worksheet's maximum grade can mean. */
  maximum: optional(v.array(number)),
  hasWorkflow: optional(flag),
});

const DOWNLOAD = v.strictObject({
  file: text,
  /** The time that the instructor has stated for it. */
  time: v.nullable(time),
  /** The hash of an archive, if that time was `now`. */
  content: optional(text),
  labs: texts,
  /** The hash of its results. */
  results: text,
  /** Set if its grading has dropped the earlier uploads that it lacks. Earlier downloads then prove nothing. */
  isWholeClass: optional(flag),
});

/** One cell of the platform's gradebook. gradebook/merge.ts explains how the fields work together. */
const CELL = v.strictObject({
  person: PERSON,
  /** The last entry that the term has seen. */
  entry: text,
  /** The time of grading that Moodle's worksheet showed, or the time at which it has reopened the attempt. */
  changedAt: optional(text),
  /** The kit's grade when the cell was last without a doubt. `null` while the student could still hand in. */
  grade: optional(v.nullable(number)),
  /** The kit's grade that `entry` is from. If they differ, the platform or a tutor has lowered it. */
  own: optional(number),
  /** Set if `--replace` has allowed the kit to overwrite `entry`. */
  isReplaced: optional(flag),
  /** The grades that the kit has written since `entry`, in their order. */
  written: optional(v.array(number)),
  /** Set if the kit's last file to import had the last of these. */
  isInLastFile: optional(flag),
  /** The student's upload when the kit wrote that grade: its files on Canvas, or its time in Moodle's worksheet. */
  upload: optional(text),
  /** The entries before `entry`, and the kit's earlier grades. */
  former: optional(texts),
  /** The hashes of the results behind the kit's grades. */
  results: optional(texts),
});

export const COLUMN = v.strictObject({
  platform: text,
  /** The platform's id for the column, if the export has one. */
  id: v.nullable(text),
  /** `null` for a worksheet. */
  title: v.nullable(text),
  /** Without extra credit. */
  labs: texts,
  /** The hash of the export or worksheet that the kit has filled last. */
  filled: optional(text),
  cells: v.array(CELL),
});

export const FACTS = v.strictObject({
  version: v.literal(TERM_VERSION),
  downloads: v.array(DOWNLOAD),
  lists: v.array(LIST),
  columns: v.array(COLUMN),
  /** The hashes of the newest files that `class gradebook` has written. A refusal removes such a file. */
  outputs: texts,
});

export type TermFacts = Readonly<v.InferOutput<typeof FACTS>>;
export type StoredDownload = Readonly<v.InferOutput<typeof DOWNLOAD>>;
export type StoredList = Readonly<v.InferOutput<typeof LIST>>;
export type StoredRow = Readonly<v.InferOutput<typeof ROW>>;
export type StoredUpload = Readonly<v.InferOutput<typeof UPLOAD>>;
export type StoredColumn = Readonly<v.InferOutput<typeof COLUMN>>;
export type StoredCell = Readonly<v.InferOutput<typeof CELL>>;

export const NO_FACTS: TermFacts = {
  version: TERM_VERSION,
  downloads: [],
  lists: [],
  columns: [],
  outputs: [],
};

/** A hash that tells apart the files of one term. */
export function shortHash(content: string | Uint8Array): string {
  return createHash('sha256').update(content).digest('hex').slice(0, 16);
}

export function formatTermFacts(facts: TermFacts): string {
  return `${formatValue(facts, '')}\n`;
}

/** The lists whose elements each get a line. */
const SECTIONS = new Set(['downloads', 'lists', 'rows', 'columns', 'cells']);

/** Writes JSON. An object has one line, unless it contains a section. */
function formatValue(value: object, indent: string): string {
  const fields = Object.entries(value).filter(([, field]) => field !== undefined);
  if (!fields.some(([key]) => SECTIONS.has(key))) return JSON.stringify(value);
  const inner = `${indent}  `;
  const lines = fields.map(([key, field]) => {
    if (!SECTIONS.has(key) || field.length === 0)
      return `${inner}"${key}": ${JSON.stringify(field)}`;
    const items = field.map((item: object) => `${inner}  ${formatValue(item, `${inner}  `)}`);
    return `${inner}"${key}": [\n${items.join(',\n')}\n${inner}]`;
  });
  return `{\n${lines.join(',\n')}\n${indent}}`;
}
