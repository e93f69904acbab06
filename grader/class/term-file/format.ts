/**
 * The format of `term.json`, in which a term keeps the facts that its commands have read. It lies beside the course file.
 *
 * Each fact about a student has a line of its own, so that the instructor can read it, and delete it.
 */
import * as v from 'valibot';
import { isRecord } from '../../base/objects.ts';
import { JsonError, readJson } from '../../base/saved-json.ts';
import { requireShape } from '../../base/shape-issue.ts';
import { visible } from '../../base/text/visible.ts';
import { ClassError } from '../class-error.ts';
import { COUNT, PERSON } from '../stored-shapes.ts';

const VERSION = 1;

const optional = v.exactOptional;
const text = v.string();
const texts = v.array(text);
const number = v.number();
const flag = v.boolean();

/** The time at which a file was saved, or a folder was unpacked. */
const time = v.string();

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
  grade: optional(text),
  /** The student's graded upload when `class gradebook` last read this row. `null` if there was none. */
  readWith: optional(v.nullable(UPLOAD)),
  /** The upload that this time belongs to. */
  timeOf: optional(UPLOAD),
});

/** The part of a list that is about one assignment. */
const LIST = v.strictObject({
  file: text,
  /** Moodle's grading worksheet, Canvas's report of late work, or any other table. */
  kind: v.picklist(['worksheet', 'report', 'table']),
  saved: time,
  /** A hash of the rows as they were read. A newer list removes those that it replaces. */
  hash: text,
  labs: texts,
  rows: v.array(ROW),
  /** The numbers that a worksheet's maximum grade can mean. */
  maximum: optional(v.array(number)),
  hasWorkflow: optional(flag),
});

const DOWNLOAD = v.strictObject({
  file: text,
  saved: time,
  labs: texts,
  /** The folder of its results, relative to the term. */
  results: text,
});

/** One cell of the platform's gradebook. gradebook/merge.ts explains how the fields work together. */
const CELL = v.strictObject({
  person: PERSON,
  /** The entry in the newest export, and the place of that export in `exports`. */
  entry: text,
  export: COUNT,
  /** The time of grading that Moodle's worksheet showed. */
  gradedAt: optional(text),
  /** The kit's grade when the cell was last without a doubt. `null` while the student could still hand in. */
  grade: optional(v.nullable(number)),
  /** Set if `entry` is from the kit: the grade that it wrote, before any penalty of the platform. */
  own: optional(number),
  /** The student's files on Canvas, when the platform's penalty was last seen. */
  upload: optional(text),
  /** Set if `--replace` has allowed the kit to overwrite `entry`. */
  isReplaced: optional(flag),
  /** The grades that no export has shown yet, each with its places in `files`. */
  written: optional(v.array(v.strictObject({ grade: number, files: v.array(COUNT) }))),
  /** The hashes of the results behind the kit's grades. */
  results: optional(texts),
});

const COLUMN = v.strictObject({
  platform: text,
  /** The platform's id for the column, if the export has one. */
  id: v.nullable(text),
  /** `null` for a worksheet. */
  title: v.nullable(text),
  /** Without extra credit. */
  labs: texts,
  /** The exports and worksheets that were filled, in order. */
  exports: v.array(v.strictObject({ file: text, saved: time, hash: text })),
  /** For each import that was written: the place of its export in `exports`. */
  files: v.array(COUNT),
  cells: v.array(CELL),
});

const FACTS = v.strictObject({
  version: COUNT,
  downloads: v.array(DOWNLOAD),
  lists: v.array(LIST),
  columns: v.array(COLUMN),
  /** The hashes of the newest files to import. A refusal removes such a file. */
  imports: texts,
});

export type TermFacts = Readonly<v.InferOutput<typeof FACTS>>;
export type StoredList = Readonly<v.InferOutput<typeof LIST>>;
export type StoredRow = Readonly<v.InferOutput<typeof ROW>>;
export type StoredUpload = Readonly<v.InferOutput<typeof UPLOAD>>;
export type StoredColumn = Readonly<v.InferOutput<typeof COLUMN>>;
export type StoredCell = Readonly<v.InferOutput<typeof CELL>>;

export const NO_FACTS: TermFacts = {
  version: VERSION,
  downloads: [],
  lists: [],
  columns: [],
  imports: [],
};

/** @throws ClassError if the content is damaged, or is from a newer kit. */
export function parseTermFacts(content: Uint8Array, file: string): TermFacts {
  const refuse = (problem: string): ClassError =>
    new ClassError(
      `${file} is damaged (${visible(problem)}); correct or restore it. Without the file, the kit asks again for the lists of times, and about each entry in the gradebook`,
    );
  let document: unknown;
  try {
    document = readJson(content);
  } catch (error) {
    throw error instanceof JsonError ? refuse(error.message) : error;
  }
  if (isRecord(document) && Number(document['version']) > VERSION)
    throw new ClassError(`${file} is from a newer version of the kit; update the kit`);
  return requireShape(FACTS, document, refuse);
}

export function formatTermFacts(facts: TermFacts): string {
  return `${formatValue(facts, '')}\n`;
}

/** The lists whose elements each get a line. */
const SECTIONS = new Set(['downloads', 'lists', 'rows', 'columns', 'exports', 'cells']);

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
