/** The messages between a test run and its worker processes. A worker runs a student's file, so its messages are validated. */

import * as v from 'valibot';
import { visible } from '../../base/text/visible.ts';
import type { PrivateScript } from '../../run/private-script.ts';
import { VERDICTS } from '../../run/verdict.ts';
import type { Bundle } from '../../sandbox/compile/bundle.ts';

/** The first frame that a worker gets. */
export interface ScenarioWorkerStart {
  readonly token: string;
  /** The compiled file with the student's scenarios. */
  readonly script: PrivateScript;
  /** The code of every test subject. */
  readonly bundles: readonly Bundle[];
  /** Describes the run in which a scenario fails. */
  readonly isDetailed: boolean;
}

/** One scenario on one Raft, both given by index. The worker plays the scenario's seeds until one fails. */
export interface ScenarioTask {
  readonly scenario: number;
  readonly raft: number;
}

/** The first request to a worker. It loads the file, and lists its scenarios. */
export const LIST_SCENARIOS = { kind: 'list' } as const;

/** A text of the student, without the characters that would control a terminal. */
const text = v.pipe(v.string(), v.transform(visible));

const scenarioName = v.object({ id: text, name: text });

/** A scenario as tables show it. */
export type ScenarioName = Readonly<v.InferOutput<typeof scenarioName>>;

const scenarioResult = v.variant('kind', [
  // It passed with every seed.
  v.object({ kind: v.literal('accepts') }),
  v.object({
    kind: v.literal('rejects'),
    seed: v.number(),
    verdict: v.picklist(VERDICTS),
    // The id of the broken rule, if the verdict is "wrong".
    rule: v.nullable(text),
    text,
    // The last steps of the run, and the states of the servers after them; empty unless `isDetailed` is set.
    steps: v.array(text),
  }),
  // The scenario itself has a bug. The text says what it did.
  v.object({ kind: v.literal('broken'), text }),
]);

/** The result of a scenario on one Raft. */
export type ScenarioResult = Readonly<v.InferOutput<typeof scenarioResult>>;

export const workerAnswer = v.variant('kind', [
  v.object({ kind: v.literal('listed'), scenarios: v.array(scenarioName) }),
  v.object({ kind: v.literal('unusable'), text }),
  v.object({ kind: v.literal('done'), result: scenarioResult }),
  // A bug in the kit.
  v.object({ kind: v.literal('fault'), text }),
  // The answer is not ready yet, but handlers are being called.
  v.object({ kind: v.literal('alive') }),
]);

/** A message from a worker: first the scenarios in the file, then the result of each task. */
export type WorkerAnswer = v.InferOutput<typeof workerAnswer>;
