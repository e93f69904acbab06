/**
 * The format of the scenarios of lab 3: a table like that of `scenarios.ts`.
 *
 * A play gets a `ServiceStage` whose cluster has a leader. After the play all faults end, every open call must end, and
 * a new client reads each key. So a play only arranges a situation, and the properties find what it has caused.
 */
import type { Lab, Random } from '../../../grader/index.ts';
import {
  BOUNDED,
  MESSAGE_BUDGET,
  READS_SKIP_THE_LOG,
  readEveryKey,
  type ServiceScenario,
  type ServiceScript,
  type ServiceSetup,
  type ServiceWorld,
  serviceProperties,
  serviceScenario,
} from '../../../grader/service/index.ts';
import type { ServiceLimits } from '../../../skeleton/contract/service.ts';
import { anyCluster } from '../../clusters.ts';
import { ServiceStage } from './stage.ts';

/** The values that most scenarios of a file have. */
export type ServiceDefaults = Pick<ServiceScenario, 'kind' | 'points' | 'seeds'> &
  Pick<ServiceScript, 'setup'>;

interface ServiceRow
  extends Pick<ServiceScenario, 'name' | 'title' | 'story'>,
    Pick<ServiceScript, 'search'>,
    Partial<ServiceDefaults> {
  /** The play takes steps of the ideal log, so it cannot run on a real Raft. */
  readonly needsIdealLog?: true;
  play(stage: ServiceStage, world: ServiceWorld): void;
}

/** The fields that labs 3A to 3D share. */
export const SERVICE_LAB: Pick<Lab, 'isOptional' | 'file' | 'properties' | 'rules'> = {
  isOptional: true,
  file: 'kv.ts',
  rules: [BOUNDED, MESSAGE_BUDGET, READS_SKIP_THE_LOG],
  // `playService` checks these rules.
  properties: serviceProperties.map((rule) => ({ ...rule, watch: () => () => null })),
};

/** The limits in the scenarios of labs 3C and 3D. */
export const LIMITS: ServiceLimits = { sessions: 8, logEntries: 20 };

/** A cluster of one of these sizes, with the other fields of its setup. */
export function serviceCluster(
  sizes: readonly number[],
  more: Omit<ServiceSetup, 'servers'> = {},
): (random: Random) => ServiceSetup {
  return (random) => ({ servers: anyCluster(...sizes)(random).servers, ...more });
}

/** Builds scenarios from a table keyed by id. Omitted fields take the values in `defaults`. */
export function serviceScenarios(
  defaults: ServiceDefaults,
  table: Readonly<Record<string, ServiceRow>>,
): readonly ServiceScenario[] {
  return Object.entries(table).map(([id, row]) => {
    const play = (world: ServiceWorld): void => {
      const stage = new ServiceStage(world);
      stage.leader();
      row.play(stage, world);
      readEveryKey(world);
    };
    return serviceScenario({
      ...defaults,
      ...row,
      id,
      story: row.story.replace(/\s+/g, ' '),
      play,
    });
  });
}
