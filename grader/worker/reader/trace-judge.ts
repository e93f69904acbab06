/**
 * Checks the trace of a passed run, in a reader. No submission runs in that process, so none can forge the result.
 * `grade/verify-pass.ts` sends the trace in pieces, and an empty piece marks its end.
 */

import { type Violation, watchAll } from '../../checkers/judge.ts';
import { type Excuse, excusing, withExcuse } from '../../checkers/property.ts';
import { type JudgedScenario, judgedById } from '../../formal/conformance/judged-scenario.ts';
import { compiledOnce } from '../../formal/conformance/spec-query.ts';
import { type ScenarioLibrary, withScripts } from '../../grade/private/load.ts';
import { CHECK_TRACE, type PieceToCheck, type TraceFacts } from '../../grade/trace-check.ts';
import { type Lab, serviceLabs } from '../../run/lab.ts';
import { Milestones } from '../../run/milestones.ts';
import type { Milestone } from '../../run/scenario.ts';
import { judgeRecording } from '../../service/properties/index.ts';
import { ServiceTraceParser } from '../../service/trace/file.ts';
import { TraceError, TraceParser } from '../../trace/file.ts';
import { handlerOf, type TaskHandler } from './serve.ts';

/** A trace does not show that the network has duplicated a message, so this milestone cannot be checked. */
const UNSEEN: Milestone = 'duplicated';

/**
 * Judges a trace while its pieces arrive, because the whole trace may not fit into memory. The trace's hash is ignored:
 * a forger could compute it too.
 */
class TraceJudge {
  readonly #judged: JudgedScenario;
  readonly #parser = new TraceParser();
  readonly #milestones = new Milestones();
  #watch: ReturnType<typeof watchAll> | null = null;
  #violation: Violation | null = null;
  #events = 0;
  /** The start of a line that continues in the next piece. */
  #rest = '';

  constructor(judgedScenario: JudgedScenario) {
    this.#judged = judgedScenario;
  }

  add(piece: string): void {
    const [first, ...others] = piece.split('\n');
    const lines = [this.#rest + first, ...others];
    this.#rest = lines.pop() ?? '';
    for (const line of lines) {
      const event = this.#parser.add(line);
      if (event === null) continue;
      this.#watch ??= watchAll(this.#judged.properties, this.#parser.run);
      this.#violation ??= this.#watch(event);
      this.#milestones.observe(event);
      this.#events = event.n;
    }
  }

  finish(): TraceFacts {
    if (this.#rest !== '') this.add('\n');
    const { scenario, seed } = this.#parser.finish().run;
    const { property, text = '', since = null } = this.#violation ?? {};
    const { reached } = this.#milestones;
    return {
      scenario,
      seed,
      events: this.#events,
      broken: property?.id ?? null,
      text,
      since,
      isWhole: this.#judged.scenario.sometimes.every((one) => one === UNSEEN || reached.has(one)),
    };
  }
}

/**
 * Judges a trace of lab 3 at its end. It parses each piece as it arrives, because a reader's time limit for one task is
 * too short to parse them all.
 */
class ServiceTraceJudge {
  readonly #parser = new ServiceTraceParser();
  readonly #excuse: Excuse;
  #rest = '';

  constructor(excuse: Excuse) {
    this.#excuse = excuse;
  }

  add(piece: string): void {
    const lines = (this.#rest + piece).split('\n');
    this.#rest = lines.pop() ?? '';
    for (const line of lines) this.#parser.add(line);
  }

  finish(): TraceFacts {
    if (this.#rest !== '') this.#parser.add(this.#rest);
    const recording = this.#parser.finish();
    const { blame = {}, message = '' } = judgeRecording(recording, this.#excuse) ?? {};
    const { rule, since = null } = blame;
    const { scenario, seed } = recording.run;
    const events = recording.events.length;
    return {
      scenario,
      seed,
      events,
      broken: rule?.id ?? null,
      text: message,
      since,
      isWhole: true,
    };
  }
}

/**
 * Returns the reader's handler for the task `CHECK_TRACE`.
 *
 * @param labs - All labs.
 * @param library - The module that private scenarios import.
 */
export function traceChecking(labs: readonly Lab[], library: ScenarioLibrary = {}): TaskHandler {
  const judgeOf = ({ scenario, specification, privateScripts = [], excused }: PieceToCheck) => {
    const excuse = excusing(excused);
    if (serviceLabs(labs).some(({ scenarios }) => scenarios.some(({ id }) => id === scenario))) {
      return new ServiceTraceJudge(excuse);
    }
    const all = withScripts(labs, privateScripts, library);
    const judged = judgedById(all, scenario, compiledOnce(specification ?? null));
    return new TraceJudge({ ...judged, properties: withExcuse(judged.properties, excuse) });
  };
  // The judge of the trace that is arriving; `null` between two traces. After an invalid piece, the rest is ignored.
  let current: TraceJudge | ServiceTraceJudge | 'invalid' | null = null;
  return handlerOf(CHECK_TRACE, async (input) => {
    const isEnd = input.piece === '';
    const judge = current ?? judgeOf(input);
    current = isEnd ? null : judge;
    if (judge === 'invalid') return { facts: null };
    try {
      judge.add(input.piece);
      return { facts: isEnd ? judge.finish() : null };
    } catch (error) {
      if (!(error instanceof TraceError)) throw error;
      if (!isEnd) current = 'invalid';
      return { facts: null };
    }
  });
}
