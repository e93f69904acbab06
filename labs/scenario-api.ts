/**
 * Everything for writing a scenario: the types of the engine, and the helpers that the labs use. Import it as
 * `raft-lab-kit/scenario`.
 *
 * @module
 */
export * from '../grader/index.ts';
export * from './clusters.ts';
export * from './puppets.ts';
export * from './stage.ts';
