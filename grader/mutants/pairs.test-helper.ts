/** For tests of the cap: mutants that are harmless, and Rafts with both an unsafe and a harmless bug. */
import { isSafetyRule } from '../checkers/harmless.ts';
import { gradeLab } from '../run/points.ts';
import { rules } from '../student/round/rules.ts';
import { graderOf } from './cap.test-helper.ts';
import { recordedKills } from './killers.ts';
import { hasExtensions, labOf } from './labs.ts';
import type { Mutant } from './mutant.ts';
import { mutants } from './mutants.ts';

const rulesBrokenBy = (mutant: Mutant) =>
  [...rules, ...labOf(mutant).properties, ...(labOf(mutant).rules ?? [])].filter(({ id }) =>
    recordedKills(mutant).causes.includes(id),
  );

/** The record has only the first failure in each scenario. This mutant stalls there, and breaks safety with a later seed. */
export const stallsFirst = ({ id }: Mutant) => id === 'discarded-change-outlives-a-snapshot';
const isUnsafe = (mutant: Mutant) =>
  stallsFirst(mutant) || rulesBrokenBy(mutant).some(isSafetyRule);

/** The scenarios that catch a mutant by a rule that can cap. */
function killersOf(mutant: Mutant) {
  const { killers } = recordedKills(mutant);
  return labOf(mutant).scenarios.filter(
    ({ id, isSpecified }) => !isSpecified && killers.includes(id),
  );
}

export const harmlessMutants = mutants.filter((mutant) => !isUnsafe(mutant));

/** A Raft with both bugs. It has the id of the first, and so its killers. */
export function paired(unsafe: Mutant, harmless: Mutant): Mutant {
  return { ...harmless, ...unsafe, edits: [...new Set([...unsafe.edits, ...harmless.edits])] };
}

/** Each of the 20 unsafe mutants of labs 2A to 2E with the fewest killers, with each harmless one that fails one of those. */
export const pairs = mutants
  .filter((mutant) => isUnsafe(mutant) && !hasExtensions(mutant))
  .sort((one, other) => killersOf(one).length - killersOf(other).length)
  .slice(0, 20)
  .flatMap((unsafe) =>
    harmlessMutants
      .filter((harmless) => killersOf(harmless).some((one) => killersOf(unsafe).includes(one)))
      .map((harmless) => ({ unsafe, harmless })),
  );

/** The broken rule that caps the lab of a mutant in one of its killers; `null` if there is none. */
export async function cappingRule(mutant: Mutant): Promise<string | null> {
  const lab = labOf(mutant);
  const grade = await graderOf(mutant, lab);
  for (const killer of killersOf(mutant)) {
    const graded = grade(killer);
    if (gradeLab(lab, [graded]).cap !== null) return graded.violation?.rule?.id ?? null;
  }
  return null;
}
