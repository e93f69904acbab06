/** Checks the trace of a passed run in a process in which no submission runs. */
import { judge } from '../checkers/judge.ts';
import { type JudgedScenario, judged } from '../conformance/judged-scenario.ts';
import { compiledOnce, type SpecSource } from '../conformance/spec-query.ts';
import type { Lab } from '../run/lab.ts';
import { Milestones } from '../run/milestones.ts';
import type { Milestone } from '../run/scenario.ts';
import type { RunResult } from '../run/verdict.ts';
import { parseTrace, type Trace, TraceError } from '../trace/file.ts';
import { type Skill, skill } from './reader-program.ts';
import { isRecord, isText, type Task } from './reading.ts';

/** A milestone that a trace does not show. */
const UNSEEN: Milestone = 'duplicated';

/** The facts about a trace that matter for a passed run. */
export type TraceFacts = Pick<RunResult, 'scenario' | 'seed' | 'events' | 'since'> & {
  /** The id of the first property that the trace breaks, or `null`. */
  readonly broken: string | null;
  /** The violation in words. */
  readonly text: string;
  /** True if the trace shows all milestones of its scenario. */
  readonly isWhole: boolean;
};

/** Returns `null` if the text is not a trace. */
function factsOf(text: string, { scenario, properties }: JudgedScenario): TraceFacts | null {
  const trace = traceIn(text);
  if (trace === null) return null;
  const { run, events } = trace;
  const { property, text: violation = '', since = null } = judge(run, events, properties) ?? {};
  const milestones = new Milestones();
  for (const event of events) milestones.observe(event);
  return {
    ...{ scenario: run.scenario, seed: run.seed, events: events.at(-1)?.n ?? 0 },
    ...{ broken: property?.id ?? null, text: violation, since },
    isWhole: scenario.sometimes.every((one) => one === UNSEEN || milestones.reached.has(one)),
  };
}

function traceIn(text: string): Trace | null {
  try {
    return parseTrace(text);
  } catch (error) {
    if (error instanceof TraceError) return null;
    throw error;
  }
}

interface PieceToCheck {
  /** The id of the scenario of the passed run. */
  readonly scenario: string;
  /** The next piece of the trace; an empty piece marks the end. */
  readonly piece: string;
  /** Sent only with the empty piece. */
  readonly specification?: SpecSource | null;
}

/** The facts are `null` until the end of the trace, and if the text is not a trace. */
export const CHECK_TRACE: Task<PieceToCheck, { readonly facts: TraceFacts | null }> = {
  name: 'check trace',
  check(output) {
    if (!isRecord(output)) return null;
    const { facts } = output;
    if (facts === null) return { facts };
    if (!isRecord(facts)) return null;
    const { scenario, seed, events, broken, text, since, isWhole } = facts;
    const isRight =
      isText(scenario) &&
      typeof seed === 'number' &&
      typeof events === 'number' &&
      (broken === null || isText(broken)) &&
      isText(text) &&
      (since === null || typeof since === 'number') &&
      typeof isWhole === 'boolean';
    return isRight ? { facts: { scenario, seed, events, broken, text, since, isWhole } } : null;
  },
};

/** @param labs - All labs. */
export function traceChecking(labs: readonly Lab[]): Skill {
  let text = '';
  return skill(CHECK_TRACE, async ({ scenario: id, piece, specification = null }) => {
    text += piece;
    if (piece !== '') return { facts: null };
    const whole = text;
    text = '';
    for (const lab of labs) {
      const scenario = lab.scenarios.find((one) => one.id === id);
      if (scenario === undefined) continue;
      return { facts: factsOf(whole, judged(lab, scenario, compiledOnce(specification))) };
    }
    throw new Error(`no scenario ${id}`);
  });
}
