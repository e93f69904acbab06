/** Stores the facts that a grading has read, and that its results do not have. */
import { createHash } from 'node:crypto';
import { createReadStream, statSync } from 'node:fs';
import { basename, resolve } from 'node:path';
import { pipeline } from 'node:stream/promises';
import { type Course, extraCreditOf } from '../../grade/course/course.ts';
import { ResultsDirectory } from '../directory.ts';
import { parseDueDate } from '../gradebook/late/due-dates.ts';
import { worksheetTime } from '../gradebook/late/platform-due.ts';
import { TermCells } from '../gradebook/term-cells.ts';
import type { TimeList } from '../lists/time-list.ts';
import { termHashOf } from '../term.ts';
import type { StoredDownload, TermFacts } from './format.ts';
import { storedListOf, withLists } from './lists.ts';
import { ownTerm } from './store.ts';

export interface GradedDownload {
  /** The folder of the results that have the grades of this download. */
  readonly results: string;
  /** The archive or folder of the submissions. */
  readonly download: string;
  /** The time that the instructor has stated for it, in milliseconds. */
  readonly time?: number | undefined;
  /** True if they have stated it as `now`. */
  readonly isNow?: boolean | undefined;
  readonly isWholeClass?: boolean | undefined;
  /** The class list, if it is Moodle's grading worksheet. */
  readonly worksheet?: TimeList | undefined;
}

/**
 * Records a download, and the facts of its worksheet. A download without any change counts too: it shows that the missing
 * students have still not handed in.
 *
 * @returns The time that the download keeps, if a command with `now` is repeated for the same archive.
 */
export async function recordGrading(
  term: string,
  { worksheet, ...graded }: GradedDownload,
  course: Course | undefined,
): Promise<string | null> {
  const download = await storedDownload(graded);
  const { labs } = download;
  const due = course?.labs.find(({ id }) => labs.includes(id))?.due;
  const time = worksheet && worksheetTime(worksheet.rows, due ? parseDueDate(due) : undefined);
  const lists = worksheet ? [storedListOf(worksheet, { rows: worksheet.rows, labs, time })] : [];
  using owned = await ownTerm(term);
  const { facts } = owned;
  const extraCredit = extraCreditOf(course);
  const cells = new TermCells(facts.columns, { policy: null, extraCredit });
  for (const list of lists) cells.see(list);
  const first = facts.downloads.find(
    ({ file, content }) => content && content === download.content && file === download.file,
  );
  const downloads = withDownload(facts, { ...download, time: first?.time ?? download.time });
  owned.save({ ...facts, downloads, lists: withLists(facts.lists, lists), columns: cells.columns });
  return first?.time ?? null;
}

export async function storedDownload({
  results,
  download,
  time,
  isNow,
  isWholeClass,
}: GradedDownload): Promise<StoredDownload> {
  const directory = await ResultsDirectory.open(results);
  return {
    file: basename(resolve(download)),
    time: time === undefined ? null : new Date(time).toISOString(),
    ...(isNow && statSync(download).isFile() && { content: await hashOfFile(download) }),
    labs: directory.manifest.labs.map(({ id }) => id),
    results: await termHashOf(directory),
    ...(isWholeClass && { isWholeClass }),
  };
}

async function hashOfFile(file: string): Promise<string> {
  const hash = createHash('sha256');
  await pipeline(createReadStream(file), hash);
  return hash.digest('hex');
}

/** A second time for the same file and results corrects the first. */
function withDownload({ downloads }: TermFacts, download: StoredDownload): StoredDownload[] {
  const same = downloads.find(
    ({ file, results }) => file === download.file && results === download.results,
  );
  const time = download.time ?? same?.time ?? null;
  return [...downloads.filter((one) => one !== same), { ...same, ...download, time }];
}

/**
 * Returns the latest time that the instructor has stated for a download behind some results, in milliseconds.
 *
 * @param hashes - The hashes of the results and of those that they replace, the newest first.
 */
export function statedTime(
  { downloads }: TermFacts,
  hashes: readonly string[],
): number | undefined {
  const times: number[] = [];
  for (const hash of hashes) {
    const own = downloads.filter(({ results }) => results === hash);
    times.push(...own.flatMap(({ time }) => (time === null ? [] : Date.parse(time))));
    if (own.some(({ isWholeClass }) => isWholeClass)) break;
  }
  return times.length === 0 ? undefined : Math.max(...times);
}
