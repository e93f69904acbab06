/**
 * Everything for writing a scenario: the types of the engine, and the helpers that the labs use. Import it as
 * `raft-lab-kit/scenario`.
 *
 * @module
 */
export type * from '../grader/index.ts';
export {
  ADMINISTRATOR,
  checkLinearizable,
  durability,
  entryAt,
  hasName,
  lastIndex,
  nameOf,
  safetyProperties,
  snapshotIndex,
} from '../grader/index.ts';
export * from './clusters.ts';
export * from './puppet.ts';
export { Puppet } from './puppet.ts';
export * from './shared/extended/admin.ts';
export {
  askForTransfer,
  breakLink,
  isGrant,
  keepsLeading,
  leads,
  loseRequestsOf,
  mustStepDown,
  mustTransfer,
  THREE_HEARTBEATS,
  THREE_TIMEOUTS,
} from './shared/extended/steady.ts';
export {
  haveJoint,
  isJoint,
  mustEnterJoint,
  mustServe,
  withLearners,
} from './shared/extended/voters.ts';
export {
  ALL_HEARD,
  amongPuppets,
  comes,
  DEADLINE,
  endOf,
  expectWhileSending,
  isAppend,
  Limits,
  OFTEN,
  RealServer,
} from './stage.ts';
