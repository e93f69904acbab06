/** Writes the table of grades and the report of a class. Both are made from the stored results. */

import { existsSync } from 'node:fs';
import { readFile } from 'node:fs/promises';
import { basename, join } from 'node:path';
import { unplayable } from '../grade/formats/test-result.ts';
import { MAIN_CODE } from '../run/lab-kinds.ts';
import { formsOf } from '../run/languages.ts';
import { viewerFile } from '../viewer/bundles/viewer-files.ts';
import { CUT_SHORT, isCutShort } from './cut-short.ts';
import { type ResultsDirectory, type StoredSubmission, submissionFolder } from './directory.ts';
import { rememberEarlierClasses } from './earlier-classes.ts';
import { csv } from './formats/csv.ts';
import { PERSON_FIELDS } from './formats/person.ts';
import { readBrief } from './report/brief-results.ts';
import { furtherMaps } from './report/heat-map.tsx';
import { type Hours, hoursIn } from './report/hours.ts';
import { reportHtml } from './report/report.tsx';
import { CONTESTED, labsOf, playedOf, problemOf, withDistinctNames } from './report/report-data.ts';
import type { ComparedCode } from './report/shared-parts.ts';
import { sideBySide } from './report/side-by-side.tsx';
import { nameWithClass, type ReportedCode, similarCode } from './report/similar-code.ts';
import type { SimilarPair } from './similar/similar.ts';
import { readFingerprints } from './similar/syntax-file.ts';
import { textsIn } from './similar/texts.ts';
import { readUngraded, type UngradedSubmission } from './ungraded.ts';

/** Other results that the report of a class refers to. */
export interface OtherGradings {
  /** Earlier gradings of the same class, used to show progress since then. */
  readonly before?: readonly ResultsDirectory[];
  /** The results of earlier classes, to find copies of their code. */
  readonly earlierClasses?: readonly ResultsDirectory[];
}

/**
 * Writes grades.csv, report.html, the further pages of the heat map, and a page for each pair with similar code.
 *
 * @param hasGaps - True if the grading was interrupted, and did not record who still waits. Such a folder gets no
 *   grades.csv, because that file would mark it as finished.
 */
export async function writeSummaries(
  directory: ResultsDirectory,
  { before: gradings = [], earlierClasses = [] }: OtherGradings = {},
  hasGaps = false,
): Promise<void> {
  const all = await readBrief(directory);
  const ungraded = await readUngraded(directory);
  const before = await Promise.all(
    gradings.map(async (one) => ({ name: basename(one.path), all: await readBrief(one) })),
  );
  const earlier = await readEarlierCode(earlierClasses);
  const shown = withDistinctNames(all);
  const similar = similarCode(shown, earlier);
  const hours = await readHours(directory, all);
  const script = await viewerFile('grader/class/report/table-script.ts');
  await rememberEarlierClasses(directory, earlierClasses);
  await directory.writeSummary(
    'report.html',
    reportHtml(directory.manifest, shown, {
      before,
      similar,
      hours,
      ungraded: ungraded.map(({ id }) => id),
      hasGaps,
      script,
    }),
  );
  for (const [file, content] of furtherMaps(playedOf(shown), script)) {
    await directory.writeSummary(file, content());
  }
  await directory.writeSimilar(similar.pairs.map((pair) => () => pairPage(directory, pair)));
  // This file marks the grading as finished, so it comes last.
  if (!hasGaps) await directory.writeSummary('grades.csv', gradesCsv(all, ungraded));
}

async function readEarlierCode(
  earlierClasses: readonly ResultsDirectory[],
): Promise<readonly ReportedCode[]> {
  const earlier: ReportedCode[] = [];
  for (const directory of earlierClasses) {
    for (const id of await directory.ids()) {
      earlier.push({ ...(await directory.readCode(id)), earlierClass: directory.path });
    }
  }
  return earlier;
}

/** Reads the hours that each student has written into the main files. */
async function readHours(
  directory: ResultsDirectory,
  all: readonly StoredSubmission[],
): Promise<readonly Hours[]> {
  const labs = labsOf(all).map(({ id }) => id);
  const hours: Hours[] = [];
  for (const { id } of all) {
    const texts = await Promise.all(
      MAIN_CODE.flatMap(formsOf).map(({ file }) => directory.readText(id, `code/${file}`)),
    );
    hours.push(new Map(texts.flatMap((text) => [...hoursIn(text ?? '', labs)])));
  }
  return hours;
}

async function pairPage(
  { path }: ResultsDirectory,
  { one, other, percent }: SimilarPair<ReportedCode>,
): Promise<string> {
  const read = async (code: ReportedCode): Promise<ComparedCode> => {
    const folder = submissionFolder(code.earlierClass ?? path, code.id);
    const texts = existsSync(join(folder, 'code')) ? await textsIn(join(folder, 'code')) : [];
    const fingerprints = readFingerprints(await readFile(join(folder, 'syntax.txt'), 'utf8'));
    return { name: nameWithClass(code), texts, fingerprints };
  };
  return sideBySide(await read(one), await read(other), percent);
}

/**
 * Returns a table with a row for each submission, and columns for the people, the points of each lab and a remark. A
 * remark is a single line, so that tools such as grep can read the table.
 */
function gradesCsv(
  all: readonly StoredSubmission[],
  ungraded: readonly UngradedSubmission[],
): string {
  const labs = all[0]?.results.labs.map(({ id }) => id) ?? [];
  const rows = [...all, ...ungraded].sort((one, other) => (one.id < other.id ? -1 : 1));
  const fields = PERSON_FIELDS.filter((field) =>
    rows.some(({ people }) => people.some((person) => field in person)),
  );
  return csv([
    ['submission', ...fields, 'points', 'earned', ...labs.map((id) => `lab ${id}`), 'remark'],
    ...rows.map((row) => {
      const { id, people, match } = row;
      const personCells = fields.map((field) =>
        people.flatMap((person) => person[field] ?? []).join('; '),
      );
      if (!('results' in row)) {
        const emptyPoints = ['', '', ...labs.map(() => '')];
        return [id, ...personCells, ...emptyPoints, 'not graded yet'];
      }
      const { results } = row;
      const scores = results.labs.map((lab) => lab.earned);
      const problem =
        unplayable(results) ?? (isCutShort(results) ? CUT_SHORT : problemOf(row)) ?? '';
      const [remark = ''] = problem.split('\n');
      return [
        id,
        ...personCells,
        results.points,
        results.earned,
        ...scores,
        match === 'contested' ? CONTESTED : remark,
      ];
    }),
  ]);
}
