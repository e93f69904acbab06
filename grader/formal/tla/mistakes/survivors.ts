/**
 * Reads `survivors.json`, and compares it with the results of the models. A mistake is a generated mutant of the
 * specification, and it survives if no model fails with it. The file lists the survivors that are safe, with a reason.
 */

import { type ChangedLine, keyOf, type SpecMistake } from './mistakes.ts';
import type { MistakeOutcome } from './outcomes.ts';

/** An entry of `survivors.json`. */
export interface SafeSurvivor extends ChangedLine {
  readonly reason: string;
}

/** The list has the wrong shape. */
export class SurvivorsError extends Error {}

const FIELDS = ['definition', 'right', 'wrong', 'reason'] as const;

/** Checks the shape of the list, and returns its entries by {@link keyOf}. */
export function survivorsOf(json: unknown): ReadonlyMap<string, SafeSurvivor> {
  if (!Array.isArray(json)) throw new SurvivorsError('it must be a list, in [ and ].');
  const survivors = new Map<string, SafeSurvivor>();
  json.forEach((entry, index) => {
    const missing = FIELDS.find(
      (field) => typeof entry?.[field] !== 'string' || entry[field].trim() === '',
    );
    if (missing !== undefined)
      throw new SurvivorsError(`entry ${index + 1} needs a text as "${missing}".`);
    if (survivors.has(keyOf(entry)))
      throw new SurvivorsError(`entry ${index + 1} repeats an earlier one. Remove it.`);
    survivors.set(keyOf(entry), entry);
  });
  return survivors;
}

/** The ways in which the list can be wrong. */
export interface ListFaults {
  /** Survivors without an entry. */
  readonly unlisted: readonly SpecMistake[];
  /** Mistakes with an entry that a model finds. */
  readonly caught: readonly SpecMistake[];
  /** Entries for which the module has no mistake. */
  readonly outdated: readonly SafeSurvivor[];
}

/** @param all - All mistakes of the module, including those without an outcome. */
export function listFaults(
  survivors: ReadonlyMap<string, SafeSurvivor>,
  outcomes: ReadonlyMap<SpecMistake, MistakeOutcome>,
  all: readonly SpecMistake[],
): ListFaults {
  const keys = new Set(all.map(keyOf));
  const tried = [...outcomes.keys()];
  const survives = (mistake: SpecMistake): boolean => outcomes.get(mistake) === null;
  const isListed = (mistake: SpecMistake): boolean => survivors.has(keyOf(mistake));
  return {
    unlisted: tried.filter((mistake) => survives(mistake) && !isListed(mistake)),
    caught: tried.filter((mistake) => !survives(mistake) && isListed(mistake)),
    outdated: [...survivors.values()].filter((entry) => !keys.has(keyOf(entry))),
  };
}
