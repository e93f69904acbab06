/**
 * A worker thread that plays a student's scenarios on the test subjects.
 *
 * It checks no properties. A scenario finds only the faults that it explicitly tests for.
 */

import { basename } from 'node:path';
import { pathToFileURL } from 'node:url';
import { parentPort, workerData } from 'node:worker_threads';
import { KitFault } from '../../run/installation-error.ts';
import { play } from '../../run/play.ts';
import { describeLastSteps } from '../../run/report/last-steps.ts';
import { serverTable } from '../../run/report/server-table.ts';
import type { Scenario } from '../../run/scenario.ts';
import type { Subject } from '../../run/subject.ts';
import { load } from '../../sandbox/load/load.ts';
import { scenariosIn, UnusableFile } from './scenarios.ts';
import type { ScenarioResult, ScenarioTask, WorkerAnswer, WorkerData } from './worker-messages.ts';

const { tests, source, bundles, beacon, isDetailed } = workerData as WorkerData;
const signsOfLife = new Int32Array(beacon);
// Any value but 0 tells the watchdog that the thread has started.
signsOfLife[0] = 1;
const subjects = new Map<number, Subject>();

await serve();

async function serve(): Promise<void> {
  try {
    const exported: object = await import(pathToFileURL(tests).href);
    const scenarios = scenariosIn(exported);
    parentPort?.on('message', (task: ScenarioTask) => {
      answer(answerTo(scenarios, task));
    });
    answer({ kind: 'ready', scenarios: scenarios.map(({ id, name }) => ({ id, name })) });
  } catch (error) {
    const text = error instanceof UnusableFile ? error.message : `it throws ${errorText(error)}`;
    answer({ kind: 'unusable', text });
  }
}

function answer(message: WorkerAnswer): void {
  parentPort?.postMessage(message);
}

function answerTo(scenarios: readonly Scenario[], task: ScenarioTask): WorkerAnswer {
  const scenario = scenarios[task.scenario];
  if (scenario === undefined) throw new Error(`there is no scenario at index ${task.scenario}`);
  try {
    return { kind: 'done', result: playAll(scenario, subjectAt(task.raft)) };
  } catch (error) {
    if (error instanceof KitFault) return { kind: 'fault', text: error.message };
    return { kind: 'done', result: { kind: 'broken', text: `throws ${errorText(error)}` } };
  }
}

/** Plays all seeds until one fails. An inconclusive run is not a failure. */
function playAll(scenario: Scenario, subject: Subject): ScenarioResult {
  const calling = (): void => {
    // Count from 1 to a billion and start again, so that the counter neither overflows nor becomes 0.
    signsOfLife[0] = ((signsOfLife[0] ?? 0) % 1e9) + 1;
  };
  for (let seed = 1; seed <= scenario.seeds; seed += 1) {
    const options = { scenario, seed, subject, properties: [], calling, record: isDetailed };
    const { verdict, rule, text, recording } = play(options);
    if (verdict === 'passed' || verdict === 'inconclusive') continue;
    const steps =
      recording === null
        ? []
        : [...describeLastSteps(verdict, recording), ...serverTable(recording.events)];
    return { kind: 'rejects', seed, verdict, rule: rule?.id ?? null, text, steps };
  }
  return { kind: 'accepts' };
}

function subjectAt(place: number): Subject {
  const known = subjects.get(place);
  if (known !== undefined) return known;
  const bundle = bundles[place];
  if (bundle === undefined) throw new Error(`there is no Raft at index ${place}`);
  const made = load(bundle);
  subjects.set(place, made);
  return made;
}

/** An error in one line, with the line of the student's file if the stack has it. */
function errorText(error: unknown): string {
  if (!(error instanceof Error)) return String(error);
  const file = basename(source);
  const frames = (error.stack ?? '').split(`${file}:`).slice(1);
  const line = /^\d+/.exec(frames[0] ?? '')?.[0];
  const where = line === undefined ? '' : ` (${file}:${line})`;
  return `${error.name}: ${error.message}${where}`;
}
