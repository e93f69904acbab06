/**
 * Resolves the refs of a repository, such as `HEAD` or `refs/heads/main`. The value of a ref is an id, or `ref: ` and the
 * name of another ref. Git keeps them in single files and in `packed-refs`, or else in binary files called reftables.
 */
import { Cursor } from './bytes.ts';
import { DamagedRepository, type GitFolder } from './git-folder.ts';
import { OBJECT_ID } from './objects.ts';

const LINK = 'ref: ';
/** Git follows no longer chain of refs. */
const LINKS_MAX = 5;

export class Refs {
  readonly #valueOf: (name: string) => string | undefined;

  constructor(folder: GitFolder) {
    const tables = folder.read('reftable/tables.list');
    const listed = tables === null ? readPackedRefs(folder) : readReftables(folder, `${tables}`);
    // A repository with reftables has a file `HEAD` too, which is only a placeholder.
    this.#valueOf = (name) =>
      (tables === null ? folder.read(name)?.toString().trim() : undefined) ?? listed.get(name);
  }

  /** Returns the id that a ref leads to; `null` if there is none, as in a repository without commits. */
  resolve(name: string): string | null {
    let value = this.#valueOf(name);
    for (let links = 0; value?.startsWith(LINK) && links < LINKS_MAX; links += 1)
      value = this.#valueOf(value.slice(LINK.length));
    return value !== undefined && OBJECT_ID.test(value) ? value : null;
  }

  /** Returns the name of the ref that a ref stands for; `null` if it has an id, or does not exist. */
  targetOf(name: string): string | null {
    const value = this.#valueOf(name);
    return value?.startsWith(LINK) ? value.slice(LINK.length) : null;
  }
}

function readPackedRefs(folder: GitFolder): ReadonlyMap<string, string> {
  const lines = `${folder.read('packed-refs') ?? ''}`.matchAll(/^([\da-f]+) (\S+)/gm);
  return new Map(lines.map(([, id = '', name = '']) => [name, id]));
}

/** @param list - The names of the tables, the oldest first. A later table overrides the refs of earlier ones. */
function readReftables(folder: GitFolder, list: string): ReadonlyMap<string, string> {
  const refs = new Map<string, string>();
  for (const name of list.split('\n').filter(Boolean)) {
    const table = folder.read(`reftable/${name}`);
    if (table?.toString('latin1', 0, 4) !== 'REFT')
      throw new DamagedRepository('a reftable is missing');
    for (const [ref, value] of refsIn(table)) refs.set(ref, value);
  }
  return refs;
}

/** Lists the names and values in a reftable. A deleted ref has an empty value. See Git's technical/reftable. */
function* refsIn(table: Buffer): Generator<readonly [string, string]> {
  // The header of version 2 ends with the name of the hash function.
  const headerLength = table[4] === 2 ? 28 : 24;
  const idLength = table.toString('latin1', 24, headerLength) === 's256' ? 32 : 20;
  const cursor = new Cursor(table, headerLength);
  // The blocks of refs come first. The length of the first one includes the file's header.
  for (let start = 0; table[cursor.at] === 'r'.charCodeAt(0); start = cursor.at) {
    cursor.byte();
    const end = start + cursor.number(3);
    if (end < cursor.at + 2) throw new DamagedRepository('a reftable has an empty block');
    // A block ends with offsets of three bytes for a binary search, and with their number.
    const recordsEnd = end - 2 - 3 * new Cursor(table, end - 2).number(2);
    let name: Buffer = Buffer.of();
    while (cursor.at < recordsEnd) {
      // A name repeats the start of the one before it.
      const shared = name.subarray(0, cursor.offset());
      const lengthAndType = cursor.offset();
      name = Buffer.concat([shared, cursor.take(Math.floor(lengthAndType / 8))]);
      // Skips the number of the update.
      cursor.offset();
      yield [`${name}`, readValue(cursor, lengthAndType % 8, idLength)];
    }
    cursor.at = end;
    while (table[cursor.at] === 0) cursor.at += 1;
  }
}

/** The types 0 to 2 have that number of ids. The second is the commit of an annotated tag. */
function readValue(cursor: Cursor, type: number, idLength: number): string {
  if (type === 3) return `${LINK}${cursor.take(cursor.offset())}`;
  return cursor.take(type * idLength).toString('hex', 0, idLength);
}
