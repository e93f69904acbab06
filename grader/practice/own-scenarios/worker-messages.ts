/** The messages between a test run and its worker threads. */

import type { Verdict } from '../../run/verdict.ts';
import type { Bundle } from '../../sandbox/compile/bundle.ts';

/** The data that a worker thread starts with. */
export interface WorkerData {
  /** The built file with the student's scenarios. */
  readonly tests: string;
  /** The file from which `tests` was built. Errors name its lines. */
  readonly source: string;
  /** The code of every test subject. */
  readonly bundles: readonly Bundle[];
  /** A 32-bit count of handler calls, which the watchdog reads. */
  readonly beacon: SharedArrayBuffer;
  /** Describes the run in which a scenario fails. */
  readonly isDetailed: boolean;
}

/** One scenario on one Raft, both given by index. The worker plays the scenario's seeds until one fails. */
export interface ScenarioTask {
  readonly scenario: number;
  readonly raft: number;
}

/** The result of a scenario on one Raft. */
export type ScenarioResult =
  /** It passed with every seed. */
  | { readonly kind: 'accepts' }
  | {
      readonly kind: 'rejects';
      readonly seed: number;
      readonly verdict: Verdict;
      /** The id of the broken rule, if the verdict is "wrong". */
      readonly rule: string | null;
      readonly text: string;
      /** The last steps of the run, and the states of the servers after them; empty unless `isDetailed` is set. */
      readonly steps: readonly string[];
    }
  /** The scenario itself has a bug. The text says what it did. */
  | { readonly kind: 'broken'; readonly text: string };

/** A scenario as tables show it. */
export interface ScenarioName {
  readonly id: string;
  readonly name: string;
}

/** A message from a worker thread: first the scenarios in the file, then the result of each task. */
export type WorkerAnswer =
  | { readonly kind: 'ready'; readonly scenarios: readonly ScenarioName[] }
  | { readonly kind: 'unusable'; readonly text: string }
  /** A bug in the kit. */
  | { readonly kind: 'fault'; readonly text: string }
  | { readonly kind: 'done'; readonly result: ScenarioResult };
