/**
 * The recorded killers of each mutant. `raft-lab mutants --out` writes them as JSON, beside its page.
 *
 * A record can be missing or out of date. Use it only to save work: a wrong record must not leave out a case or change a result.
 */
import { readFileSync } from 'node:fs';
import type { Scenario } from '../run/scenario.ts';
import { labOf } from './labs.ts';
import type { Mutant } from './mutant.ts';

/** How a mutant fails with the default seeds. */
export interface Kills {
  /** The broken rules, or the verdicts of runs that break none. */
  readonly causes: readonly string[];
  /** The scenarios that kill it. The one that needs the fewest events comes first. */
  readonly killers: readonly string[];
}

const FILES = ['./catalogues/mutants.json', './catalogues/wrong-services.json'];

export const NO_KILLS: Kills = { causes: [], killers: [] };

let recorded: ReadonlyMap<string, Kills> | null = null;

/** Returns the record of a wrong Raft or service. Its lists are empty if there is none yet. */
export function recordedKills({ id }: Pick<Mutant, 'id'>): Kills {
  recorded ??= new Map(
    FILES.flatMap((file) =>
      Object.entries<Kills>(JSON.parse(readFileSync(new URL(file, import.meta.url), 'utf8'))),
    ),
  );
  return recorded.get(id) ?? NO_KILLS;
}

/** All scenarios of a mutant's lab, beginning with its recorded killers. */
export function killersFirst(
  mutant: Mutant,
  { killers } = recordedKills(mutant),
): readonly Scenario[] {
  const { scenarios } = labOf(mutant);
  const known = killers.flatMap((id) => scenarios.filter((one) => one.id === id));
  return [...new Set([...known, ...scenarios])];
}

/**
 * Returns a record after some scenarios were played again. New killers come last. A record does not say which scenario
 * showed a cause, so old causes stay as long as an old killer does.
 */
export function renewedKills(old: Kills, found: Kills, played: readonly string[]): Kills {
  if (old.killers.every((id) => played.includes(id))) return found;
  const kept = old.killers.filter((id) => !played.includes(id) || found.killers.includes(id));
  return {
    causes: [...new Set([...old.causes, ...found.causes])],
    killers: [...new Set([...kept, ...found.killers])],
  };
}

/** The text of such a file, with one line for each mutant. */
export function killsText(all: readonly (readonly [id: string, kills: Kills])[]): string {
  const lines = all.map(([id, kills]) => `${JSON.stringify(id)}:${JSON.stringify(kills)}`);
  return `{\n${lines.join(',\n')}\n}\n`;
}
