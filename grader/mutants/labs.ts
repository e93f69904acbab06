/** The labs in which mutants and variants are played. */
import { labs } from '../../labs/index.ts';
import { allLabs } from '../../labs/optional.ts';
import { hasFeature, type Lab, serviceLabs } from '../run/lab.ts';
import type { Mutant, Variant } from './mutant.ts';

/** The first lab that must kill a mutant. */
export function labOf(mutant: Mutant): Lab {
  const lab = allLabs.find(({ id }) => id === mutant.lab);
  if (lab === undefined) throw new Error(`${mutant.id}: there is no lab ${mutant.lab}`);
  return lab;
}

/** The labs for which a variant is correct. */
export function labsOf({ lacks, lastLab }: Variant): readonly Lab[] {
  if (lastLab !== undefined) return serviceLabs(allLabs).filter(({ id }) => id <= lastLab);
  return labs.filter((lab) => lacks === undefined || !hasFeature(lab, lacks));
}
