/**
 * Writes a catalogue after a mutation test: a page in `catalogues/` that lists each mutant with the scenarios that kill
 * it, and the same record as JSON.
 */
import { mkdir, readFile, writeFile } from 'node:fs/promises';
import { dirname } from 'node:path';
import { allLabs } from '../../labs/optional.ts';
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

/**
 * Writes the page to `file`, and the JSON beside it. A test may have played only some mutants, or `only` some
 * scenarios. The others then keep their recorded kills, and the page keeps its old figures.
 *
 * @returns The ids of the tested mutants that have no killer in the new record.
 */
export async function writeCatalogue(
  file: string,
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
    : measurementIn(await readFile(file, 'utf8').catch(() => ''));
  await mkdir(dirname(file), { recursive: true });
  await writeFile(file, page(rows, allLabs, measured));
  const json = killsText(rows.map(({ mutant, ...kills }) => [mutant.id, kills]));
  await writeFile(`${file.replace(/\.md$/, '')}.json`, json);
  return rows.flatMap(({ mutant, killers }) =>
    found.has(mutant) && killers.length === 0 ? mutant.id : [],
  );
}
