/** Generated mutants: all small changes to the reference and to the correct Rafts that are written from scratch. */
import { readdir, readFile } from 'node:fs/promises';
import { basename, join } from 'node:path';
import { Stream } from '../../sim/random.ts';
import { type Variant, withoutAssertions } from '../mutant.ts';
import { folderOf } from '../mutation-test.ts';
import { variants } from '../variants.ts';
import { type Mutation, mutationsOf } from './mutations.ts';

/** A correct Raft with one change. Unlike a hand-written mutant, it may still be correct. */
export interface GeneratedMutant extends Mutation {
  /** Host, file, line, column and number: `reference/log.ts:41:7:2`. */
  readonly id: string;
  /** The Raft that is changed. */
  readonly host: Variant;
  /** Like the id, but with the text of the line for its number, so that it outlasts changes to other lines. */
  readonly key: string;
}

/** The plain Rafts that have a folder of their own, without assertions. */
export const hosts: readonly Variant[] = variants.flatMap((variant) => {
  if (variant.id === 'reference') return [{ ...variant, edits: [withoutAssertions] }];
  if (variant.isExtended || variant.hasSlowDisk) return [];
  return variant.folder !== undefined && variant.edits.length === 0 ? [variant] : [];
});

/** All mutants of a host, by file. */
export async function mutantsOfHost(host: Variant): Promise<readonly GeneratedMutant[]> {
  const folder = folderOf(host);
  const files = (await readdir(folder)).filter((name) => /^[^.]+\.ts$/.test(name)).sort();
  const all = await Promise.all(files.map((file) => mutantsOfFile(host, join(folder, file))));
  return all.flat();
}

async function mutantsOfFile(host: Variant, path: string): Promise<readonly GeneratedMutant[]> {
  const [file, text] = [basename(path), await readFile(path, 'utf8')];
  const lines = text.split(/\r?\n/);
  return (await mutationsOf({ file, text })).map((mutation) => {
    const { line, column, number } = mutation;
    const code = lines[line - 1];
    const repeats = lines.slice(0, line).filter((other) => other === code).length;
    const at = (place: string): string => `${host.id}/${file}:${place}:${column}:${number}`;
    return { ...mutation, host, id: at(`${line}`), key: at(`${code}:${repeats}`) };
  });
}

/**
 * Draws a sample, and keeps its order. Each mutant gets a lot that depends only on the seed and its key. So a larger
 * sample contains a smaller one, and a change to a host leaves the rest of the sample as it is.
 */
export function sampleOf<Item extends { readonly key: string }>(
  all: readonly Item[],
  { count, seed }: { readonly count: number; readonly seed: number },
): readonly Item[] {
  const lots = all.map((item) => ({ item, lot: new Stream(`${seed}`, item.key).next() }));
  const drawn = lots.sort((one, other) => one.lot - other.lot).slice(0, count);
  const chosen = new Set(drawn.map(({ item }) => item));
  return all.filter((item) => chosen.has(item));
}
