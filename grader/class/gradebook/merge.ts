/**
 * Finds out who has made each entry in a column of the platform's gradebook, and remembers what the kit writes there.
 * `decideCell` merges this with the kit's present grade.
 *
 * The kit never sees an import happen, only later exports. So a cell remembers its last entry, and the grades written
 * since. An entry is the kit's own only if it is one of these grades, to the digit.
 */
import type { StoredCell } from '../term-file/format.ts';
import type { BookCell, CellEntry, EntryOrigin } from './cell.ts';
import { plainEntry } from './plain-entry.ts';

/** A cell of an export, with what the term knows about it. */
export interface ShownCell {
  readonly entry: CellEntry;
  readonly stored: StoredCell;
  /** True if the platform can lower this entry, because it calls the upload late. */
  readonly mayBeLowered: boolean;
  /** Identifies the student's upload: its files on Canvas, or its time in Moodle's worksheet. */
  readonly upload: string;
}

export interface TracedEntry {
  readonly origin: EntryOrigin;
  /** The term's knowledge after this export. */
  readonly known: StoredCell;
}

/** True unless the last entry is empty, or belongs to the kit. A lowered entry can have a tutor's deduction in it. */
export function isOfPerson({ entry, own, isReplaced }: StoredCell): boolean {
  return entry !== '' && entry !== `${own}` && !isReplaced;
}

/**
 * Returns the origin of each entry of a column.
 *
 * A cell can still have its old entry although the kit has written a new grade. That is a doubt, because a tutor may have
 * restored the entry, unless the export shows that nobody has imported the file.
 *
 * @param isSameFile - True if the kit has filled this very export last.
 */
export function traceEntries(
  cells: readonly ShownCell[],
  isSameFile: boolean,
): readonly TracedEntry[] {
  const witnesses = witnessesOfNoImport(cells);
  return cells.map((cell) => {
    const { entry, stored, upload } = cell;
    if (isReplacementUndone(cell)) {
      const { isReplaced: _, grade: __, ...known } = stored;
      const kind = isHidden(cell) ? 'hidden' : 'other';
      return { origin: { kind, entry: known.entry, grade: undefined }, known };
    }
    // Canvas changes the entries of partners together.
    const hasWitness = witnesses.some(
      (one) => one !== cell && (upload === '' || one.upload !== upload),
    );
    if (isHidden(cell)) return traceHidden(cell, !hasWitness);
    // Each import changes the time of grading in Moodle's worksheet.
    const isUntouched = entry.changedAt !== undefined && entry.changedAt === stored.changedAt;
    const mayBeRestored =
      plainEntry(entry) === stored.entry && !(isSameFile || hasWitness || isUntouched);
    return traceEntry(cell, mayBeRestored && stored.entry !== '' ? afterImport(stored) : stored);
  });
}

/** True if a cell is as it was before `--replace`, and this command does not repeat that. It may have been a mistake. */
function isReplacementUndone(cell: ShownCell): boolean {
  const { entry, stored } = cell;
  if (!stored.isReplaced || stored.written === undefined || entry.isReplaced) return false;
  // The import would have opened yet another attempt, or would show.
  return isHidden(cell) ? entry.changedAt === stored.changedAt : plainEntry(entry) === stored.entry;
}

/** Returns the cells of the kit's last file that still have their old entries, unless one has its new grade. */
function witnessesOfNoImport(cells: readonly ShownCell[]): readonly ShownCell[] {
  const inFile = cells.filter((cell) => cell.stored.isInLastFile && !isHidden(cell));
  if (inFile.some(({ entry, stored }) => plainEntry(entry) === `${stored.written?.at(-1)}`))
    return [];
  // A new attempt in Moodle begins with an empty cell, whatever was imported.
  return inFile.filter(
    ({ entry, stored, upload }) =>
      plainEntry(entry) === stored.entry &&
      upload === (stored.upload ?? upload) &&
      entry.changedAt === (stored.changedAt ?? entry.changedAt),
  );
}

/** True for the empty cell of a reopened attempt. A tutor may have entered 0, and then allowed another attempt. */
function isHidden({ entry }: ShownCell): boolean {
  return entry.isReopened === true && entry.text === '';
}

/** @param isImported - False if another cell shows that nobody has imported the kit's last file. */
function traceHidden({ entry, stored }: ShownCell, isImported: boolean): TracedEntry {
  if (stored.isReplaced && entry.changedAt === stored.changedAt)
    return { origin: { kind: 'replaced' }, known: stored };
  const { grade: _, ...withoutGrade } = stored;
  const known = isImported ? afterImport(stored) : stored.written ? withoutGrade : stored;
  const grade = 'grade' in known ? known.grade : undefined;
  return { origin: { kind: 'hidden', entry: known.entry, grade }, known };
}

/** Returns a cell as it is after the import of its last written grade. */
function afterImport(stored: StoredCell): StoredCell {
  const grade = stored.written?.at(-1);
  return grade === undefined ? stored : withEntry(stored, `${grade}`, grade);
}

/**
 * Returns a cell with a new entry. The one before, and the kit's other grades, become former entries.
 *
 * @param own - The kit's grade that the entry is from, if any.
 */
function withEntry(stored: StoredCell, entry: string, own?: number): StoredCell {
  const { person, grade, results, written = [], former = [] } = stored;
  const others = written.filter((one) => one !== own).map(String);
  const all = [...new Set([...former, stored.entry, ...others])].filter(
    (one) => one !== '' && one !== entry,
  );
  return {
    person,
    entry,
    ...(grade !== undefined && { grade }),
    ...(own !== undefined && { own }),
    ...(all.length > 0 && { former: all }),
    ...(own !== undefined && results && { results }),
  };
}

function traceEntry(cell: ShownCell, stored: StoredCell): TracedEntry {
  const text = plainEntry(cell.entry);
  const { own, written = [], former = [] } = stored;
  if (text === stored.entry) return { origin: originOf(stored), known: stored };

  const at = written.findLastIndex((grade) => text === `${grade}`);
  if (at !== -1) {
    // The later files may still be imported.
    const known = withEntry({ ...stored, written: written.slice(0, at) }, text, Number(text));
    const later = written.slice(at + 1);
    return {
      origin: { kind: 'own' },
      known: { ...known, ...(later.length > 0 && { written: later }) },
    };
  }
  // Either the file is old, or somebody has undone a change.
  const lacksLowered = text === `${own}` && cell.mayBeLowered;
  // The platform can lower a new grade to the number of a former entry.
  const mayBeNew = cell.mayBeLowered && written.some((grade) => grade > Number(text));
  const isFormer = (former.includes(text) || lacksLowered) && !mayBeNew;
  const isOutdated = text === '' ? isOfPerson(stored) : isFormer;
  if (isOutdated && !cell.entry.isReplaced)
    return { origin: { kind: 'earlier', seen: stored.entry }, known: stored };
  if (isOutdated)
    return { origin: { kind: 'replaced' }, known: asReplaced(withEntry(stored, text)) };
  // Somebody has deleted the kit's entry, or the file is older than that. The kit writes its grade in both cases.
  if (text === '') return { origin: { kind: 'other', grade: stored.grade }, known: stored };

  const known = text === `${own}` ? withEntry(stored, text, own) : withOtherEntry(cell, stored);
  return { origin: originOf(known), known };
}

/** Returns a cell with an entry that the kit has not written. If the platform may have lowered a grade to it, `own` has that. */
function withOtherEntry(
  { entry, mayBeLowered, upload }: ShownCell,
  stored: StoredCell,
): StoredCell {
  const text = plainEntry(entry);
  const { own, written = [] } = stored;
  // After a new upload, the penalty of the earlier grade changes too, whether or not the later one was imported.
  const mayBeEarlier = written.length === 0 || upload !== (stored.upload ?? upload);
  const grades = [...(own !== undefined && mayBeEarlier ? [own] : []), ...written];
  const [source, other] = grades.filter((grade) => mayBeLowered && Number(text) < grade).reverse();
  if (source === undefined) return withEntry(stored, text);
  const { grade: _, ...known } = withEntry(stored, text, source);
  return other === undefined ? { ...known, grade: source } : known;
}

function originOf(known: StoredCell): EntryOrigin {
  const { entry, own, grade, isReplaced, former = [] } = known;
  if (isReplaced) return { kind: 'replaced' };
  if (entry === `${own}`) return { kind: 'own' };
  // The platform can lower an entry for a late upload before the kit has seen that upload.
  const loweredFrom = own ?? former.map(Number).findLast((one) => one > Number(entry));
  return { kind: 'other', grade, ...(loweredFrom !== undefined && { loweredFrom }) };
}

function asReplaced(known: StoredCell): StoredCell {
  return known.entry === '' ? known : { ...known, isReplaced: true };
}

/** Returns a cell after a file has shown it that the kit does not fill. Only a person's entry is news there. */
export function afterSeeing(stored: StoredCell, text: string): StoredCell {
  const { own, written = [], former = [] } = stored;
  const known = [stored.entry, own, ...written, ...former].map(String);
  // The decimal mark of the file is unknown here.
  const isKnown = (['.', ','] as const).some((mark) => known.includes(plainEntry({ text, mark })));
  return isKnown ? stored : withEntry(stored, plainEntry({ text }));
}

/** A cell after the kit has decided it. */
export interface DecidedCell extends ShownCell, TracedEntry {
  readonly cell: BookCell;
  /** The hashes of the results that its grade is from. */
  readonly results: readonly string[];
}

/** Returns what the term keeps of a cell after the kit has written a file to import. */
export function rememberCell(decided: DecidedCell): StoredCell {
  const { entry, origin, cell, upload } = decided;
  const { isInLastFile: _, ...known } = decided.known;
  if (cell.kind === 'doubt') return known;
  const seen = {
    ...known,
    ...(entry.changedAt !== undefined && { changedAt: entry.changedAt }),
    ...(cell.grade !== undefined && { grade: cell.grade }),
  };
  if (cell.kind === 'kept') return seen;
  const withResults = { ...seen, results: [...decided.results] };
  if (cell.kind === 'equal') return isOfPerson(known) ? seen : withResults;

  const isReplaced = isOfPerson(known) || origin.kind === 'hidden';
  const { written = [] } = known;
  const isAgain = written.at(-1) === cell.grade;
  // The cell has this grade again, and no other one is on its way.
  if (!isReplaced && written.length === 0 && known.entry === `${cell.grade}`) return withResults;
  return {
    ...withResults,
    ...(isReplaced && { isReplaced }),
    written: isAgain ? written : [...written, cell.grade],
    upload: isAgain ? (known.upload ?? upload) : upload,
    isInLastFile: true,
  };
}
