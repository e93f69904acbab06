/**
 * Everything that labs 3A to 3D may import from their engine. It is apart from `grader/index.ts`, so that a page that
 * plays only lab 2 does not load it.
 *
 * @module
 */
export {
  BOUNDED,
  MESSAGE_BUDGET,
  READS_SKIP_THE_LOG,
  serviceProperties,
} from './properties/index.ts';
export { valueText } from './report/call-words.ts';
export {
  type SentPacket,
  type ServiceScenario,
  type ServiceScript,
  type ServiceSetup,
  type ServiceWorld,
  serviceScenario,
} from './scenario.ts';
export type { LinkState } from './schedule.ts';
export { readEveryKey } from './search/ending.ts';
export { serviceSearchOf } from './search/graded.ts';
export { Operations } from './search/operations.ts';
export type { ServiceFeature } from './search/profile.ts';
