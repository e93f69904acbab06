/** The services with which labs 3A to 3D are tested: mutants and variants of the reference service. */
import type { LabId } from '../../skeleton/contract/index.ts';
import type { Edit } from '../sandbox/compile/bundle.ts';
import { services } from './correct/services.ts';
import type { Habit, Mutant, TestedRaft, Variant } from './mutant.ts';
import { asInLab3B, asInLab3C } from './service-edits.ts';
import { mutants3A } from './wrong/3a-sessions.ts';
import { mutants3B } from './wrong/3b-leaders.ts';
import { mutants3C } from './wrong/3c-memory.ts';
import { mutants3D } from './wrong/3d-reads.ts';
import { reported3A, reported3B, reported3C, reported3D } from './wrong/reported-services.ts';

/** The wrong services, by lab. Their edits apply after those of {@link hostOf}. */
export const wrongServices: readonly Mutant[] = [
  ...mutants3A,
  ...reported3A,
  ...mutants3B,
  ...reported3B,
  ...mutants3C,
  ...reported3C,
  ...mutants3D,
  ...reported3D,
];

/** The correct services, the reference first. */
export const correctServices: readonly Variant[] = Object.values<Variant>(services);

/** The wrong services, and then the correct ones. */
export const testedServices: readonly TestedRaft[] = [...wrongServices, ...correctServices];

/** True for a mutant or variant of the service, and false for one of Raft. */
export function isService(tested: TestedRaft | Habit): boolean {
  return tested.kind === 'variant' ? tested.lastLab !== undefined : tested.lab in HOSTS;
}

const HOSTS: Readonly<Record<LabId, readonly Edit[]>> = {
  '3A': asInLab3B,
  '3B': asInLab3B,
  '3C': asInLab3C,
  '3D': [],
};

/** The edits that take the later labs out of the reference, so that a mistake looks as it does in a student's work. */
export function hostOf({ lab }: Mutant): readonly Edit[] {
  return HOSTS[lab] ?? [];
}
