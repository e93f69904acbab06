/**
 * Chapter 1: the store, as a single machine would run it (lab 3A).
 *
 * @module
 */
import { type Json, notWrittenYet } from '../contract/index.ts';
import type { Operation } from '../contract/service.ts';
import type { JsonMap } from './map.ts';

/** The keys that have a value. */
export type Store = JsonMap<string>;

/**
 * Executes one operation, and returns the new store and the output.
 *
 * Paper   §2 "Since the state machines are deterministic, each computes the same state and the same sequence of
 *         outputs"
 *
 * Write this in lab 3A. `Operation` in the contract defines each output. Use `lookup`, `withKey` and `withoutKey` of
 * `map.ts`. Any string is a valid key or value, also the empty one.
 */
export function perform(_store: Store, _operation: Operation): { store: Store; output: Json } {
  return notWrittenYet('perform', '3A');
}
