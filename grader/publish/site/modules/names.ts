/** Finds the addresses of the names that a module uses. */
import { posix } from 'node:path';
import { definitionsIn } from '../../../viewer/spec/definitions.ts';

/** A module that has a page. */
export interface TlaModule {
  /** `Weakenings`. */
  readonly name: string;
  /** Relative to the kit's root. */
  readonly file: string;
  /** The path of its page. */
  readonly path: string;
  readonly text: string;
}

/** The address of each definition (`Step`) and each module (`Raft.tla`), relative to one page. */
export type Addresses = ReadonlyMap<string, string>;

/** Returns the addresses of all modules, and of the definitions that a module has or inherits. */
export function findAddresses(module: TlaModule, all: readonly TlaModule[]): Addresses {
  const addresses = new Map<string, string>();
  for (const other of all) {
    if (other !== module) addresses.set(`${other.name}.tla`, pageAddress(other));
  }
  const inScope = new Set([module]);
  // The loop also visits the modules that it adds.
  for (const each of inScope) {
    const page = each === module ? '' : pageAddress(each);
    for (const name of definitionsIn(each.text).keys()) addresses.set(name, `${page}#${name}`);
    const extended = /^EXTENDS (.*)/m.exec(each.text)?.[1]?.split(/, */) ?? [];
    for (const other of all) if (extended.includes(other.name)) inScope.add(other);
  }
  return addresses;
}

/** The address of a page for the other pages in its folder. */
export function pageAddress({ path }: { readonly path: string }): string {
  return `${posix.basename(path)}.html`;
}
