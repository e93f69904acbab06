/** The messages of `class gradebook`. Routine notes and warnings are collected, so that the output ends with the warnings. */
import { visible } from '../../run/report/visible.ts';

/** A longer list of names or reasons goes into the file of reasons. */
export const SHOWN_MAX = 10;

export class Remarks {
  /** Prints a line at once. Such lines say how the inputs were read. */
  readonly print: (line: string) => void;
  readonly #notes = new Map<string, Set<string>>();
  readonly #warnings = new Map<string, Set<string>>();

  constructor(print: (line: string) => void) {
    this.print = (line) => print(visible(line));
  }

  /** Adds items to a list that needs no check. */
  note(label: string, items: readonly string[]): void {
    if (items.length > 0) add(this.#notes, label, items);
  }

  /** Adds something that the instructor must check. An empty list of items adds nothing. */
  warn(text: string, items?: readonly string[]): void {
    if (items?.length !== 0) add(this.#warnings, `Warning: ${text}`, items ?? []);
  }

  /** True if a list is too long for the terminal. */
  get isLong(): boolean {
    return [...this.#notes.values(), ...this.#warnings.values()].some(
      ({ size }) => size > SHOWN_MAX,
    );
  }

  /** @param file - The file that has the whole lists. With it, a long list is only counted. */
  notes(file?: string): readonly string[] {
    return [...this.#notes].map(([label, [...items]]) =>
      lineOf(label, file && items.length > SHOWN_MAX ? [`${items.length}, see ${file}`] : items),
    );
  }

  /** @param file - The file that has the whole lists. With it, a long list is cut short. */
  warnings(file?: string): readonly string[] {
    return [...this.#warnings].map(([label, [...items]]) => {
      const rest = `and ${items.length - SHOWN_MAX} more in ${file}`;
      const isCut = file && items.length > SHOWN_MAX;
      const count = items.length > 1 ? ` (${items.length})` : '';
      return lineOf(label + count, isCut ? [...items.slice(0, SHOWN_MAX), rest] : items);
    });
  }
}

function add(lists: Map<string, Set<string>>, label: string, items: readonly string[]): void {
  const list = lists.get(label) ?? new Set();
  for (const item of items) list.add(item);
  lists.set(label, list);
}

function lineOf(label: string, items: readonly string[]): string {
  return visible(items.length === 0 ? label : `${label}: ${items.join(', ')}.`);
}
