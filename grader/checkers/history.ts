/** The operations of clients on a service, and a model of the service: linearizability compares the two. */
import type { Json } from '../../skeleton/contract/index.ts';

/** One operation of a client: its input, its times and its answer. */
export interface TimedOperation<Input> {
  readonly input: Input;
  /** The time of the call, on any clock that never goes back. At equal times, calls come before answers. */
  readonly calledAt: number;
  /** The answer, or `null` if there was none: the operation may then take effect at any later time, or never. */
  readonly answer: { readonly at: number; readonly output: Json } | null;
}

/**
 * The service as a single server that runs one operation after the other. Pure and deterministic.
 *
 * A service has independent parts, for example the keys of a store. Each operation uses one part.
 */
export interface ServiceModel<Input> {
  /** The initial state of each part. */
  readonly init: Json;
  /** Runs an operation: returns the new state of its part, and the answer. */
  step(state: Json, input: Input): { readonly state: Json; readonly output: Json };
  /** The part that an operation uses. */
  partOf(input: Input): string;
}
