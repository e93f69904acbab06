/** A lab: its scenarios, and the properties that are checked at every event. */

import type { LabId } from '../../skeleton/contract/index.ts';
import type { Property } from '../checkers/property.ts';
import type { PrivateScript } from './private-script.ts';
import type { Scenario } from './scenario.ts';

/** A part of Raft beyond leader election. */
export type Feature = 'replication' | 'crashes' | 'snapshots' | 'membership';

/** All features, in the order in which a course adds them. */
export const FEATURES: readonly Feature[] = ['replication', 'crashes', 'snapshots', 'membership'];

export interface Lab {
  /** Digits and capital letters, such as `2A`. The ids of its scenarios are `2A.1`, `2A.2` and so on. */
  readonly id: LabId;
  /** `Leader election` */
  readonly title: string;
  /** Marks a lab that counts only if the command line or the course file names it. */
  readonly isOptional?: true;
  /**
   * The file name of a TLA+ module beside `raft.ts`, if the lab judges that module and no Raft. Its scenarios are then
   * exercises: they are judged once, and not played.
   */
  readonly module?: string;
  /** The features that a Raft of this lab must have; none by default. Searches take only the steps of these. */
  readonly features?: readonly Feature[];
  /** The steps of the handout. Each names its scenarios; one that no step names belongs to the last step. */
  readonly steps?: readonly string[];
  /** The properties that must hold in this lab. Durability, for example, is not required before lab 2C. */
  readonly properties: readonly Property[];
  /** Basic scenarios of this lab and earlier ones. If one of them fails with every seed, the others are not judged. */
  readonly basis: readonly string[];
  /** In the order of the report. Their points add up to 100. */
  readonly scenarios: readonly Scenario[];
  /** Only in a lab that a course file has changed. The points of its scenarios already include the weight. */
  readonly scoring?: { readonly weight: number; readonly safetyCap: number | null };
}

export function hasFeature({ features = [] }: Pick<Lab, 'features'>, feature: Feature): boolean {
  return features.includes(feature);
}

/** The labs that play a Raft. */
export function raftLabs(labs: readonly Lab[]): readonly Lab[] {
  return labs.filter(({ module }) => module === undefined);
}

/** The file names of the TLA+ modules that these labs judge. */
export function modulesOf(labs: readonly Lab[]): readonly string[] {
  return labs.flatMap(({ module }) => module ?? []);
}

/** The first lab that has all these features. */
export function firstLabWith(labs: readonly Lab[], features: readonly Feature[]): Lab {
  const lab = labs.find((one) => features.every((feature) => hasFeature(one, feature)));
  if (lab === undefined) throw new Error(`no lab has ${features.join(' and ')}`);
  return lab;
}

/** The scripts of the private scenarios among the labs, each once. */
export function privateScriptsOf(labs: readonly Lab[]): readonly PrivateScript[] {
  const scenarios = labs.flatMap((lab) => lab.scenarios);
  return [...new Set(scenarios.flatMap(({ privateScript }) => privateScript ?? []))];
}
