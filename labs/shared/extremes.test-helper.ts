/** Finds the empty cells in a table of extreme values and paths. */

/** A path that data can take, and the scenarios in whose traces to look for it. */
export interface DataPath<Event, Item> {
  readonly scenarios: readonly string[];
  /** Returns the groups of items that took the path in one run, such as a group for each server. */
  groupsIn(events: readonly Event[]): readonly (readonly Item[])[];
}

export interface ExtremeTable<Event, Item> {
  /** By the name of an extreme value: a test whether a group of items has it. */
  readonly rows: Readonly<Record<string, (group: readonly Item[]) => boolean>>;
  readonly paths: Readonly<Record<string, DataPath<Event, Item>>>;
  /** Returns the traces of all seeds of a scenario. */
  tracesOf(scenario: string): readonly (readonly Event[])[];
}

/** Some cells that may be empty. */
export interface ExcusedCells {
  readonly rows: readonly string[];
  readonly paths: readonly string[];
  readonly reason: string;
}

/** Returns the names of the cells for which no trace shows that the value took the path. */
export function emptyCells<Event, Item>(table: ExtremeTable<Event, Item>): readonly string[] {
  const ids = new Set(Object.values(table.paths).flatMap(({ scenarios }) => scenarios));
  const traces = new Map([...ids].map((id) => [id, table.tracesOf(id)]));
  return Object.entries(table.paths)
    .flatMap(([path, { scenarios, groupsIn }]) => {
      const groups = scenarios.flatMap((id) => traces.get(id) ?? []).flatMap(groupsIn);
      const missing = Object.entries(table.rows).filter(([, isIn]) => !groups.some(isIn));
      return missing.map(([row]) => cellName(row, path));
    })
    .toSorted();
}

export function excusedCells(excuses: readonly ExcusedCells[]): readonly string[] {
  return excuses
    .flatMap(({ rows, paths }) => rows.flatMap((row) => paths.map((path) => cellName(row, path))))
    .toSorted();
}

/** A short name for a value. Its length tells long values with the same beginning apart. */
export function valueName(value: unknown): string {
  const text = JSON.stringify(value);
  return text.length <= 40 ? text : `${text.slice(0, 30)}… (${text.length} characters)`;
}

function cellName(row: string, path: string): string {
  return `${row} in ${path}`;
}
