/**
 * Writes a catalogue after a mutation test: a page in `catalogues/` that lists each mutant with the scenarios that kill
 * it, and the same record as JSON.
 */

import { readFile } from 'node:fs/promises';
import { allLabs } from '../../labs/optional.ts';
import { OutputFile } from '../output/file.ts';
import { killsText, recordedKills, renewedKills } from './killers.ts';
import { mutants } from './mutants.ts';
import type { MutationResult } from './mutation-test.ts';
import { measurement, page, rowsOf } from './report.ts';
import { isService, wrongServices } from './services.ts';

/** Finds the paragraph "Measured with …" in a page. It has the figures of the last test of all mutants. */
export function measurementIn(text: string): readonly string[] {
  // The paragraph ends at the first empty line.
  const paragraph = /^Measured with .+(\n.+)*/m.exec(text);
  return paragraph === null ? [] : [paragraph[0]];
}

/** The page of a catalogue, and the record of its kills beside it. */
export interface CatalogueFiles {
  readonly page: OutputFile;
  readonly kills: OutputFile;
}

export function catalogueFiles(path: string): CatalogueFiles {
  const page = new OutputFile(path, { inputs: [], makesFolder: true });
  const isOwn = (content: Buffer): boolean => content.includes('"killers"');
  const kills = new OutputFile(`${path.replace(/\.md$/, '')}.json`, {
    inputs: [path],
    isOwn,
    makesFolder: true,
  });
  return { page, kills };
}

/**
 * Writes the page and the kills. A test may have played only some mutants, or `only` some
 * scenarios. The others then keep their recorded kills, and the page keeps its old figures.
 *
 * @returns The ids of the tested mutants that have no killer in the new record.
 */
export async function writeCatalogue(
  files: CatalogueFiles,
  results: readonly MutationResult[],
  { only, seeds }: { readonly only?: readonly string[]; readonly seeds?: number },
): Promise<readonly string[]> {
  const all = results.some(({ raft }) => isService(raft)) ? wrongServices : mutants;
  const found = new Map(rowsOf(results).map(({ mutant, ...kills }) => [mutant, kills]));
  const rows = all.map((mutant) => {
    const [old, kills] = [recordedKills(mutant), found.get(mutant)];
    if (kills === undefined) return { mutant, ...old };
    // Without `only`, all scenarios were played, and so all old killers too.
    const played = only ?? old.killers;
    return { mutant, ...renewedKills(old, kills, played) };
  });
  const isFullTest = only === undefined && found.size === all.length;
  const measured = isFullTest
    ? measurement(results, seeds)
    : measurementIn(await readFile(files.page.path, 'utf8').catch(() => ''));
  files.page.write(page(rows, allLabs, measured));
  const json = killsText(rows.map(({ mutant, ...kills }) => [mutant.id, kills]));
  files.kills.write(json);
  return rows.flatMap(({ mutant, killers }) =>
    found.has(mutant) && killers.length === 0 ? mutant.id : [],
  );
}
