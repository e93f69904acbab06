/** Checks the trace of a passed run in a process in which no submission runs. */

import { type Violation, watchAll } from '../../checkers/judge.ts';
import { type JudgedScenario, judgedById } from '../../conformance/judged-scenario.ts';
import { compiledOnce } from '../../conformance/spec-query.ts';
import type { Lab } from '../../run/lab.ts';
import { Milestones } from '../../run/milestones.ts';
import type { Milestone } from '../../run/scenario.ts';
import { TraceError, TraceParser } from '../../trace/file.ts';
import { type ScenarioLibrary, withScripts } from '../private/load.ts';
import { CHECK_TRACE, type TraceFacts } from '../trace-check.ts';
import { handlerOf, type TaskHandler } from './serve.ts';

/** A milestone that a trace does not show. */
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
 * @param labs - All labs.
 * @param library - The module that private scenarios import.
 */
export function traceChecking(labs: readonly Lab[], library: ScenarioLibrary = {}): TaskHandler {
  let current: TraceJudge | 'invalid' | null = null;
  return handlerOf(CHECK_TRACE, async (input) => {
    const isEnd = input.piece === '';
    const specification = compiledOnce(input.specification ?? null);
    const all = current === null ? withScripts(labs, input.privateScripts ?? [], library) : labs;
    const judge = current ?? new TraceJudge(judgedById(all, input.scenario, specification));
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
