/**
 * The format of `term.json`, in which a term keeps the facts that its commands have read. It lies beside the course file.
 *
 * Each fact about a student has a line of its own, so that the instructor can read it, and delete it.
 */
import { Ajv, type JTDDataType } from 'ajv/dist/jtd.js';
import { isRecord } from '../../base/objects.ts';
import { JsonError, readJson } from '../../base/saved-json.ts';
import { visible } from '../../base/text/visible.ts';
import { OWN_SCHEMA } from '../../trace/schemas.ts';
import { ClassError } from '../class-error.ts';

const VERSION = 1;

const text = { type: 'string' } as const;
const texts = { elements: text } as const;
const number = { type: 'float64' } as const;
const index = { type: 'uint32' } as const;
const flag = { type: 'boolean' } as const;

/** The time at which a file was saved, or a folder was unpacked. */
const time = { type: 'string' } as const;

const PERSON = {
  optionalProperties: {
    name: text,
    login: text,
    email: text,
    student: text,
    canvas: text,
    moodle: text,
    group: text,
  },
} as const;

/** A graded upload: the hash of its code and, on Canvas, the name of its file and its late mark. */
const UPLOAD = {
  properties: { code: text },
  optionalProperties: { file: text, isLate: flag },
} as const;

/** A row of a list. The fields without a comment are those of `TimeRow`. */
const ROW = {
  properties: { line: index, person: PERSON, submitted: { ...text, nullable: true } },
  optionalProperties: {
    dues: texts,
    isDraft: flag,
    isReopened: flag,
    lateBy: { elements: number },
    grade: text,
    /** The student's graded upload when `class gradebook` last read this row. `null` if there was none. */
    readWith: { ...UPLOAD, nullable: true },
    /** The upload that this time belongs to. */
    timeOf: UPLOAD,
  },
} as const;

/** The part of a list that is about one assignment. */
const LIST = {
  properties: {
    file: text,
    /** Moodle's grading worksheet, Canvas's report of late work, or any other table. */
    kind: { enum: ['worksheet', 'report', 'table'] },
    saved: time,
    /** A hash of the rows as they were read. A newer list removes those that it replaces. */
    hash: text,
    labs: texts,
    rows: { elements: ROW },
  },
  optionalProperties: {
    /** The numbers that a worksheet's maximum grade can mean. */
    maximum: { elements: number },
    hasWorkflow: flag,
  },
} as const;

const DOWNLOAD = {
  properties: {
    file: text,
    saved: time,
    labs: texts,
    /** The folder of its results, relative to the term. */
    results: text,
  },
} as const;

/** One cell of the platform's gradebook. gradebook/merge.ts explains how the fields work together. */
const CELL = {
  properties: {
    person: PERSON,
    /** The entry in the newest export, and the place of that export in `exports`. */
    entry: text,
    export: index,
  },
  optionalProperties: {
    /** The time of grading that Moodle's worksheet showed. */
    gradedAt: text,
    /** The kit's grade when the cell was last without a doubt. `null` while the student could still hand in. */
    grade: { ...number, nullable: true },
    /** Set if `entry` is from the kit: the grade that it wrote, before any penalty of the platform. */
    own: number,
    /** The student's files on Canvas, when the platform's penalty was last seen. */
    upload: text,
    /** Set if `--replace` has allowed the kit to overwrite `entry`. */
    isReplaced: flag,
    /** The grades that no export has shown yet, each with its places in `files`. */
    written: { elements: { properties: { grade: number, files: { elements: index } } } },
    /** The hashes of the results behind the kit's grades. */
    results: texts,
  },
} as const;

const COLUMN = {
  properties: {
    platform: text,
    /** The platform's id for the column, if the export has one. */
    id: { ...text, nullable: true },
    /** `null` for a worksheet. */
    title: { ...text, nullable: true },
    /** Without extra credit. */
    labs: texts,
    /** The exports and worksheets that were filled, in order. */
    exports: { elements: { properties: { file: text, saved: time, hash: text } } },
    /** For each import that was written: the place of its export in `exports`. */
    files: { elements: index },
    cells: { elements: CELL },
  },
} as const;

/** A JSON Type Definition schema (RFC 8927), from which TypeScript derives the types. */
const SCHEMA = {
  properties: {
    version: index,
    downloads: { elements: DOWNLOAD },
    lists: { elements: LIST },
    columns: { elements: COLUMN },
    /** The hashes of the newest files to import. A refusal removes such a file. */
    imports: texts,
  },
} as const;

export type TermFacts = Readonly<JTDDataType<typeof SCHEMA>>;
export type StoredList = Readonly<JTDDataType<typeof LIST>>;
export type StoredRow = Readonly<JTDDataType<typeof ROW>>;
export type StoredUpload = Readonly<JTDDataType<typeof UPLOAD>>;
export type StoredColumn = Readonly<JTDDataType<typeof COLUMN>>;
export type StoredCell = Readonly<JTDDataType<typeof CELL>>;

export const NO_FACTS: TermFacts = {
  version: VERSION,
  downloads: [],
  lists: [],
  columns: [],
  imports: [],
};

const ajv = new Ajv(OWN_SCHEMA);

/** @throws ClassError if the content is damaged, or is from a newer kit. */
export function parseTermFacts(content: Uint8Array, file: string): TermFacts {
  const refuse = (problem: string): never => {
    throw new ClassError(
      `${file} is damaged (${visible(problem)}); correct or restore it. Without the file, the kit asks again for the lists of times, and about each entry in the gradebook`,
    );
  };
  let document: unknown;
  try {
    document = readJson(content);
  } catch (error) {
    if (!(error instanceof JsonError)) throw error;
    refuse(error.message);
  }
  if (isRecord(document) && Number(document['version']) > VERSION)
    throw new ClassError(`${file} is from a newer version of the kit; update the kit`);
  // Ajv compiles a schema only once.
  const fits = ajv.compile<TermFacts>(SCHEMA);
  if (fits(document)) return document;
  const [error] = fits.errors ?? [];
  return refuse(`${error?.instancePath} ${error?.message}`.trim());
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
