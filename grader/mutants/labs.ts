/** The labs in which mutants and variants are played. */
import { labs } from '../../labs/index.ts';
import { allLabs } from '../../labs/optional.ts';
import { hasFeature, type Lab, raftLabs, serviceLabs } from '../run/lab.ts';
import type { Habit, Mutant, TestedRaft, Variant } from './mutant.ts';

/** Labs 2A to 2H. */
export const allRaftLabs: readonly Lab[] = raftLabs(allLabs);

const extendedLabs = allLabs.filter((lab) => hasFeature(lab, 'steady'));
const diskLabs = allLabs.filter((lab) => hasFeature(lab, 'disks'));

/** The first lab that must kill a mutant. */
export function labOf(mutant: Mutant): Lab {
  const lab = allLabs.find(({ id }) => id === mutant.lab);
  if (lab === undefined) throw new Error(`${mutant.id}: there is no lab ${mutant.lab}`);
  return lab;
}

/** The labs for which a variant is correct. */
export function labsOf({ lacks, lastLab, isExtended, hasSlowDisk }: Variant): readonly Lab[] {
  if (lastLab !== undefined) return serviceLabs(allLabs).filter(({ id }) => id <= lastLab);
  if (hasSlowDisk) return diskLabs;
  return (isExtended ? extendedLabs : labs).filter(
    (lab) => lacks === undefined || !hasFeature(lab, lacks),
  );
}

/** The labs in which a habit is harmless, from its first one on. */
export function labsWithHabit({ lab: first, lacks }: Habit): readonly Lab[] {
  const labs = allRaftLabs.some(({ id }) => id === first) ? allRaftLabs : serviceLabs(allLabs);
  return labs.filter((lab) => lab.id >= first && (lacks === undefined || !hasFeature(lab, lacks)));
}

/** True for a Raft of labs 2F to 2H. That includes a habit, because it is also played in the labs after its first. */
export function hasExtensions(raft: TestedRaft | Habit): boolean {
  if (raft.kind === 'habit') return true;
  return raft.kind === 'variant'
    ? raft.isExtended === true || raft.hasSlowDisk === true
    : [...extendedLabs, ...diskLabs].some(({ id }) => id === raft.lab);
}
