/**
 * Reads a `term.json` of version 1 as today's facts.
 *
 * Version 1 took the date of each file for the time of its download. These times stay, because a 0 can rest on them.
 */
import { relative, resolve, sep } from 'node:path';
import * as v from 'valibot';
import { requireShape } from '../../base/shape-issue.ts';
import { TermCells } from '../gradebook/term-cells.ts';
import { COUNT, PERSON } from '../stored-shapes.ts';
import { openOrNull, placesIn, termHashOf } from '../term.ts';
import {
  COLUMN,
  LIST,
  type StoredCell,
  type StoredDownload,
  type StoredList,
  TERM_VERSION,
  type TermFacts,
} from '../term-file/format.ts';

const optional = v.exactOptional;
const texts = v.array(v.string());
const saved = v.pipe(v.string(), v.isoTimestamp());

const OLD_CELL = v.strictObject({
  person: PERSON,
  entry: v.string(),
  export: COUNT,
  gradedAt: optional(v.string()),
  grade: optional(v.nullable(v.number())),
  own: optional(v.number()),
  upload: optional(v.string()),
  isReplaced: optional(v.boolean()),
  written: optional(v.array(v.strictObject({ grade: v.number(), files: v.array(COUNT) }))),
  results: optional(texts),
});

const OLD_FACTS = v.strictObject({
  version: v.literal(1),
  downloads: v.array(v.strictObject({ file: v.string(), saved, labs: texts, results: v.string() })),
  lists: v.array(v.strictObject({ ...LIST.entries, saved })),
  columns: v.array(
    v.strictObject({
      ...COLUMN.entries,
      exports: v.array(v.strictObject({ file: v.string(), saved, hash: v.string() })),
      files: v.array(COUNT),
      cells: v.array(OLD_CELL),
    }),
  ),
  imports: texts,
});

type OldFacts = v.InferOutput<typeof OLD_FACTS>;

/** @param term - The folder of the file. Version 1 names results by their paths from there. */
export async function upgradeTermFacts(
  document: unknown,
  term: string,
  refuse: (problem: string) => Error,
): Promise<TermFacts> {
  const old = requireShape(OLD_FACTS, document, refuse);
  const columns = old.columns.map(({ exports, files, cells, ...column }) => ({
    ...column,
    filled: exports.at(-1)?.hash ?? '',
    cells: cells.map((cell) => upgradeCell(cell, files.length - 1)),
  }));
  // The entries in the worksheet of a grading were only in its list.
  const cells = new TermCells(columns, { policy: null, extraCredit: [] });
  for (const list of old.lists.filter((one) => isAfterExports(one, old))) cells.see(list);
  return {
    version: TERM_VERSION,
    downloads: await upgradeDownloads(old, term),
    lists: old.lists.map(upgradeList),
    columns: cells.columns,
    outputs: old.imports,
  };
}

function isAfterExports(list: OldFacts['lists'][number], { columns }: OldFacts): boolean {
  return columns
    .filter(({ labs }) => labs.some((lab) => list.labs.includes(lab)))
    .every(({ exports }) => exports.every((one) => one.saved < list.saved));
}

function upgradeList({ saved: time, rows, ...list }: OldFacts['lists'][number]): StoredList {
  const isProof = list.kind === 'worksheet';
  return {
    ...list,
    rows: rows.map((row) =>
      isProof && row.submitted === null && !row.isReopened ? { ...row, missingAt: time } : row,
    ),
  };
}

/** @param lastFile - The number of the column's last file to import, from 0. */
function upgradeCell(old: v.InferOutput<typeof OLD_CELL>, lastFile: number): StoredCell {
  const { export: _, upload: __, gradedAt, written = [], ...cell } = old;
  const { files = [] } = written.at(-1) ?? {};
  // Version 1 wrote over a lowered entry without a question. If that file was not imported, the question is still open.
  const isLowered = cell.own !== undefined && cell.entry !== `${cell.own}` && !cell.isReplaced;
  return {
    ...cell,
    ...(isLowered && { grade: cell.own }),
    ...(gradedAt !== undefined && { changedAt: gradedAt }),
    ...(written.length > 0 && { written: written.map(({ grade }) => grade) }),
    ...(files.includes(lastFile) && { isInLastFile: true }),
  };
}

/** Gives each results folder the latest time of its own downloads. One that was merged or renamed has those of its labs. */
async function upgradeDownloads({ downloads }: OldFacts, term: string): Promise<StoredDownload[]> {
  const paths = [
    ...downloads.map(({ results }) => resolve(term, results)),
    ...placesIn(term).map(({ path }) => resolve(path)),
  ];
  const upgraded: StoredDownload[] = [];
  for (const path of new Set(paths)) {
    const results = await openOrNull(path);
    if (results === null) continue;
    const labs = results.manifest.labs.map(({ id }) => id);
    const places = [path, ...results.manifest.replaces.map((one) => resolve(path, one.path))].map(
      (one) => relative(term, one).replaceAll(sep, '/'),
    );
    const ofLabs = downloads.filter((one) => one.labs.some((lab) => labs.includes(lab)));
    const own = ofLabs.filter((one) => places.includes(one.results));
    const latest = (own.length > 0 ? own : ofLabs)
      .toSorted((a, b) => a.saved.localeCompare(b.saved))
      .at(-1);
    if (latest !== undefined)
      upgraded.push({
        file: latest.file,
        time: latest.saved,
        labs,
        results: await termHashOf(results),
      });
  }
  return upgraded;
}
