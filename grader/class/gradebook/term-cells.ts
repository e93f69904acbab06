/** Connects the cells of a gradebook with those that the term remembers, see merge.ts. */
import type { Person } from '../formats/person.ts';
import { idKey } from '../intake/people.ts';
import type { ListedRow } from '../lists/class-list.ts';
import type { StoredCell, StoredColumn, StoredList } from '../term-file/format.ts';
import type { Account, LabAccount } from './account.ts';
import { type BookCell, type BookColumn, type CellEntry, labsIn } from './cell.ts';
import type { LatePolicy } from './late/late-policy.ts';
import type { PenaltyRule } from './late/platform-penalty.ts';
import { afterSeeing, isOfPerson, rememberCell, traceEntries } from './merge.ts';
import { uploadOf } from './students.ts';

/** The file that a command fills. */
export interface FilledFile {
  /** A worksheet belongs to `moodle`. */
  readonly platform: string;
  readonly isWorksheet: boolean;
  /** A hash of its content. */
  readonly hash: string;
}

/** A row of that file, with its entry in one column. */
export interface ShownRow {
  readonly row: ListedRow;
  readonly account: Account | undefined;
  readonly entry: CellEntry;
}

/** The fields by which two exports name the same student, the most lasting first. */
const KEY_FIELDS = ['canvas', 'email', 'login', 'student', 'moodle'] as const;

function keysOf(person: Person): readonly string[] {
  const ids = KEY_FIELDS.flatMap((field) =>
    person[field] ? `${field} ${idKey(person[field])}` : [],
  );
  return ids.length > 0 ? ids : [`name ${person.name}`];
}

type CellFinder = (person: Person) => StoredCell | undefined;

/** Returns a function that finds a student's cell. An id that several cells share identifies none. */
function indexCells(cells: readonly StoredCell[]): CellFinder {
  const byKey = new Map<string, StoredCell | undefined>();
  for (const cell of cells)
    for (const key of keysOf(cell.person)) byKey.set(key, byKey.has(key) ? undefined : cell);
  return (person) =>
    keysOf(person)
      .map((key) => byKey.get(key))
      .find(Boolean);
}

/** Returns the cell of each of these students, which can be a new one, and the cells of all others. */
function cellsOf({ cells }: StoredColumn, people: readonly Person[]) {
  const found = people.map(indexCells(cells));
  const own = people.map(({ group: _, ...ids }, at): StoredCell => {
    const { person, ...known } = found[at] ?? { entry: '' };
    return { person: { ...person, ...ids }, ...known };
  });
  // An export can have only one section of the class.
  const seen = new Set(found);
  return { own, others: cells.filter((cell) => !seen.has(cell)) };
}

export class TermCells {
  #stored: readonly StoredColumn[];
  readonly #deducts: PenaltyRule['by'];
  readonly #extraCredit: readonly string[];
  readonly #indexes = new Map<StoredColumn, CellFinder>();
  /** For each traced column: the function that stores its cells, or only their entries if it gets none. */
  readonly #traced = new Map<BookColumn, (decided?: readonly BookCell[]) => void>();

  constructor(
    stored: readonly StoredColumn[],
    rules: { readonly policy: LatePolicy | null; readonly extraCredit: readonly string[] },
  ) {
    this.#stored = stored;
    this.#deducts = rules.policy === null ? 'nobody' : (rules.policy.by ?? 'kit');
    this.#extraCredit = rules.extraCredit;
  }

  /** The columns for the term to keep. */
  get columns(): StoredColumn[] {
    return [...this.#stored];
  }

  /** Remembers the entries by hand in a worksheet that the command does not fill. */
  see({ labs, rows }: Pick<StoredList, 'labs' | 'rows'>): void {
    const graded = rows.filter(({ grade }) => grade !== undefined);
    if (graded.length === 0) return;
    const old = this.#find({ title: '', labs, points: null }, WORKSHEET);
    const { own, others } = cellsOf(
      old,
      graded.map(({ person }) => person),
    );
    const cells = own.map((cell, at) => afterSeeing(cell, graded[at]?.grade ?? ''));
    this.#replace(old, [...cells, ...others]);
  }

  /** Returns the entries of a column, each with its origin and with the penalty that awaits it. */
  trace(column: BookColumn, rows: readonly ShownRow[], file: FilledFile): readonly CellEntry[] {
    const old = this.#find(column, file);
    const { own, others } = cellsOf(
      old,
      rows.map(({ row, account }) => ({ ...personIn(account, column), ...row.person })),
    );
    const shown = rows.map(({ row, account, entry }, at) => {
      const labs = labsIn(account, column);
      const isLate = labs.some(({ isMarkedLate }) => isMarkedLate);
      const stored: StoredCell = own[at] ?? { person: row.person, entry: '' };
      return {
        ...{ entry, labs, isLate, stored },
        // A worksheet has the grades before Moodle's penalty.
        mayBeLowered: isLate && !file.isWorksheet,
        upload:
          row.submitted ?? labs.flatMap(({ work }) => uploadOf(work)?.canvasFile ?? []).join(),
        results: gradingsOf(labs).flatMap(({ hashes }) => hashes?.[0] ?? []),
      };
    });
    const origins = traceEntries(shown, old.filled === file.hash);
    const traced = shown.flatMap((one, at) => (origins[at] ? { ...one, ...origins[at] } : []));

    this.#traced.set(column, (decided) => {
      if (decided === undefined) {
        const seen = traced.map(({ stored, known }) => (isOfPerson(known) ? known : stored));
        return this.#replace(old, [...seen, ...others]);
      }
      const cells = traced.flatMap((one, at) =>
        decided[at] ? rememberCell({ ...one, cell: decided[at] }) : [],
      );
      this.#replace(
        old,
        [...cells, ...others.map(({ isInLastFile: _, ...cell }) => cell)],
        file.hash,
      );
    });
    // If a late upload still has its whole grade, the platform deducts nothing.
    const isOff =
      file.isWorksheet ||
      traced.some(
        ({ isLate, origin, known }) => isLate && origin.kind === 'own' && known.own !== 0,
      );
    const penalty = { ...file, by: this.#deducts, isOff };
    return traced.map(({ entry, origin, stored, isLate, labs, results }) => ({
      ...entry,
      origin,
      lineage: lineageOf(stored.results, { labs, results }),
      ...(isLate && { penalty }),
    }));
  }

  /**
   * Stores the traced columns.
   *
   * @param decidedIn - For an import: returns the final cells of a column, in the order of its rows.
   */
  remember(decidedIn?: (column: BookColumn) => readonly BookCell[]): void {
    for (const [column, store] of this.#traced) store(decidedIn?.(column));
  }

  /**
   * Returns a student's entry for a command without an export: the last one that the term has seen. An entry of the kit
   * counts as empty, because the next import updates it.
   */
  lastEntry(account: Account, column: BookColumn): CellEntry {
    const required = `${this.#requiredLabs(column)}`;
    const old = this.#stored.findLast((one) => `${one.labs}` === required);
    const stored = old && this.#indexOf(old)(personIn(account, column));
    const isLate = labsIn(account, column).some(({ isMarkedLate }) => isMarkedLate);
    const penalty = { by: this.#deducts, platform: '', isWorksheet: false, isOff: true };
    return {
      text: stored && isOfPerson(stored) ? stored.entry : '',
      mark: '.',
      origin: { kind: 'other', grade: stored?.grade },
      ...(isLate && { penalty }),
    };
  }

  #replace(old: StoredColumn, cells: StoredCell[], filled = old.filled): void {
    const { cells: _, ...column } = old;
    const changed = { ...column, ...(filled !== undefined && { filled }), cells };
    this.#stored = [...this.#stored.filter((one) => one !== old), changed];
  }

  #indexOf(column: StoredColumn): CellFinder {
    const index = this.#indexes.get(column) ?? indexCells(column.cells);
    this.#indexes.set(column, index);
    return index;
  }

  /** The labs of a column, without its extra credit unless it has no others. */
  #requiredLabs({ labs }: BookColumn): string[] {
    const required = labs.filter((lab) => !this.#extraCredit.includes(lab));
    return (required.length > 0 ? required : labs).toSorted();
  }

  /** Moodle's exports have no ids, and its worksheets no titles. Such a column is known by its labs. */
  #find(column: BookColumn, { platform, isWorksheet }: FilledFile): StoredColumn {
    const { id = null } = column;
    const title = isWorksheet ? null : column.title;
    const labs = this.#requiredLabs(column);
    const isSame = (old: StoredColumn): boolean => {
      if (old.platform !== platform || old.id !== id) return false;
      const isSameTitle = old.title === null || title === null || old.title === title;
      return id !== null || (isSameTitle && `${old.labs}` === `${labs}`);
    };
    return this.#stored.find(isSame) ?? { platform, id, title, labs, cells: [] };
  }
}

const WORKSHEET: FilledFile = { platform: 'moodle', isWorksheet: true, hash: '' };

/** Returns the ids of a student, with the participant number in the assignment of a column. A worksheet may have no other. */
function personIn(account: Account | undefined, column: BookColumn): Person {
  const { moodle: _, ...ids } = account?.person ?? {};
  const [moodle] = labsIn(account, column).flatMap(({ work }) => work?.person.moodle ?? []);
  return { ...ids, ...(moodle && { moodle }) };
}

function gradingsOf(labs: readonly LabAccount[]) {
  return [...new Set(labs.flatMap(({ work }) => work?.grading ?? []))];
}

/** Compares the results behind a stored grade with the present ones. */
function lineageOf(
  stored: readonly string[] = [],
  { labs, results }: { readonly labs: readonly LabAccount[]; readonly results: readonly string[] },
): NonNullable<CellEntry['lineage']> {
  if (stored.every((hash) => results.includes(hash))) return 'same';
  const ancestors = gradingsOf(labs).flatMap(({ hashes = [] }) => hashes);
  return stored.every((hash) => ancestors.includes(hash)) ? 'successor' : 'unrelated';
}
