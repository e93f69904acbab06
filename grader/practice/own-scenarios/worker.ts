/**
 * The program of a worker process that plays a student's scenarios on the test subjects.
 *
 * It checks no properties. A scenario finds only the faults that it explicitly tests for. The scenarios and the Rafts
 * run in compartments, as a submission does in a grading.
 */

import { basename } from 'node:path';
import { format } from 'node:util';
import * as library from '../../../labs/scenario-api.ts';
import { isEndlessLoop } from '../../grade/jobs.ts';
import { LIBRARY_NAME } from '../../grade/private/load.ts';
import { PRIVATE_SCRIPT_NAME, thrownIn } from '../../grade/private/places.ts';
import { KitFault } from '../../run/installation-error.ts';
import { play } from '../../run/play.ts';
import { finalServers } from '../../run/report/final-servers.ts';
import { describeLastSteps } from '../../run/report/last-steps.ts';
import { plainText } from '../../run/report/plain-text.ts';
import type { Scenario } from '../../run/scenario.ts';
import type { Subject } from '../../run/subject.ts';
import type { Guarded } from '../../sandbox/compile/instrument.ts';
import { clone } from '../../sandbox/load/clone.ts';
import { completeStack, lockDown } from '../../sandbox/load/compartment.ts';
import { consoleWith } from '../../sandbox/load/console.ts';
import { load } from '../../sandbox/load/load.ts';
import { FrameReader, frameOf, READY, writeFrame } from '../../sandbox/process/frames.ts';
import { RunHash } from '../../trace/hash.ts';
import { scenariosIn, UnusableFile } from './scenarios.ts';
import type {
  LIST_SCENARIOS,
  ScenarioResult,
  ScenarioTask,
  ScenarioWorkerStart,
  WorkerAnswer,
} from './worker-messages.ts';

const STANDARD_ERROR = 2;
/** The file descriptor of the pipe for answers. */
const ANSWERS = 3;
/** The time between two signs of life, in seconds. */
const ALIVE_SECONDS = 0.25;

class StudentsFilePlayer {
  readonly #start: ScenarioWorkerStart;
  readonly #subjects = new Map<number, Subject>();
  #scenarios: readonly Scenario[] = [];
  #lastSignOfLife = 0;

  constructor(start: ScenarioWorkerStart) {
    this.#start = start;
  }

  answer(request: ScenarioTask | typeof LIST_SCENARIOS): void {
    this.#send('kind' in request ? this.#list() : this.#do(request));
  }

  #send(message: WorkerAnswer): void {
    writeFrame(ANSWERS, frameOf(this.#start.token, message));
  }

  #list(): WorkerAnswer {
    try {
      const guarded = evaluate(this.#start.script.code);
      this.#scenarios = scenariosIn(Object(guarded.exports)).map((one) => withGuard(one, guarded));
      const scenarios = this.#scenarios.map(({ id, name }) => ({ id, name: String(name) }));
      return { kind: 'listed', scenarios };
    } catch (error) {
      const isKnown = error instanceof UnusableFile;
      return { kind: 'unusable', text: isKnown ? error.message : `it ${this.#describe(error)}` };
    }
  }

  #do(task: ScenarioTask): WorkerAnswer {
    const scenario = this.#scenarios[task.scenario];
    if (scenario === undefined) throw new Error(`there is no scenario at index ${task.scenario}`);
    try {
      return { kind: 'done', result: this.#playAll(scenario, this.#subjectAt(task.raft)) };
    } catch (error) {
      if (error instanceof KitFault) return { kind: 'fault', text: error.message };
      return { kind: 'done', result: { kind: 'broken', text: this.#describe(error) } };
    }
  }

  /** Plays all seeds until one fails. An inconclusive run is not a failure. */
  #playAll(scenario: Scenario, subject: Subject): ScenarioResult {
    const calling = (): void => this.#showLife();
    const record = this.#start.isDetailed;
    for (let seed = 1; seed <= scenario.seeds; seed += 1) {
      const options = { scenario, seed, subject, properties: [], calling, record };
      const { verdict, rule, text, recording } = play(options);
      if (verdict === 'passed' || verdict === 'inconclusive') continue;
      const steps =
        recording === null
          ? []
          : plainText([
              ...describeLastSteps(verdict, recording),
              ...finalServers(verdict, recording),
            ]);
      const ruleId = rule ? String(rule.id) : null;
      return { kind: 'rejects', seed, verdict, rule: ruleId, text: String(text), steps };
    }
    return { kind: 'accepts' };
  }

  #showLife(): void {
    const now = process.uptime();
    if (now - this.#lastSignOfLife < ALIVE_SECONDS) return;
    this.#lastSignOfLife = now;
    this.#send({ kind: 'alive' });
  }

  #subjectAt(place: number): Subject {
    const bundle = this.#start.bundles[place];
    if (bundle === undefined) throw new Error(`there is no Raft at index ${place}`);
    const subject = this.#subjects.get(place) ?? load(bundle, { confined: true });
    this.#subjects.set(place, subject);
    return subject;
  }

  /** Says what a scenario did, such as `throws TypeError: … (scenarios.ts:12)`. */
  #describe(error: unknown): string {
    // After the lockdown, `error.stack` has only the frames of a Raft.
    const whole = error instanceof Error ? new Error(completeStack(error)) : error;
    const { place, what } = thrownIn(this.#start.script, whole);
    return `${isEndlessLoop(error) ? 'does not end' : what}${place === null ? '' : ` (${basename(place)})`}`;
  }
}

/** Runs the student's file in a compartment. Its console writes to the standard error, which the parent passes on. */
function evaluate(code: string): Guarded {
  const print = (_method: string, values: readonly unknown[]): void =>
    writeFrame(STANDARD_ERROR, Buffer.from(`${format(...values)}\n`));
  const globals = {
    [LIBRARY_NAME]: (name: string): unknown => Reflect.get(library, name),
    console: consoleWith(print),
    structuredClone: clone,
  };
  // Without these options, SES refuses a story that contains `-->` or `import (`.
  const options = { __evadeHtmlCommentTest__: true, __evadeImportExpressionTest__: true };
  const source = `${code}\n//# sourceURL=${PRIVATE_SCRIPT_NAME}`;
  return new Compartment({ globals, __options__: true }).evaluate(source, options)();
}

/** Resets the file's loop counter before each run and at each event, so that a long run is no endless loop. */
function withGuard(scenario: Scenario, guarded: Guarded): Scenario {
  return {
    ...scenario,
    onEvent: () => guarded.beginCall(),
    setup(random, seed) {
      guarded.beginCall();
      return scenario.setup(random, seed);
    },
  };
}

async function openPlayer(start: ScenarioWorkerStart): Promise<StudentsFilePlayer> {
  // Warms up hashing, which is ten times slower in V8 if it first runs after the lockdown.
  new RunHash().digest();
  await lockDown();
  writeFrame(ANSWERS, READY);
  return new StudentsFilePlayer(start);
}

const reader = new FrameReader(null);
let player: Promise<StudentsFilePlayer> | null = null;
process.stdin.on('end', () => process.exit());
process.stdin.on('data', (piece: Buffer) => {
  for (const frame of reader.read(piece)) {
    if (player === null) player = openPlayer(frame as ScenarioWorkerStart);
    else void player.then((opened) => opened.answer(frame as ScenarioTask));
  }
});
