/**
 * Finds the lines of the student's TypeScript behind a faulty step, for a Raft, a service or a client. It repeats the
 * steps with probes, looks for traps of the language, chooses the lines to point at, and quotes them.
 */

import type { Step } from '../../skeleton/contract/index.ts';
import type { LoadedCode } from '../sandbox/load/load.ts';
import { mentions } from './decision.ts';
import type { LineTest } from './every-event.ts';
import { withInvalidEffectCause } from './invalid-effect.ts';
import { objectPointers } from './objects/object-pointers.ts';
import { resultOf } from './origin.ts';
import { pointersTo } from './pointers.ts';
import { type ProbedCode, probedCodeOf } from './probed-code.ts';
import type { ModuleVariable, ProbeSite } from './probes.ts';
import { placeText } from './program.ts';
import { StepQuotes } from './quotes/quotes.ts';
import {
  type OutsideState,
  type ProbedStep,
  type RepeatableCall,
  repeatStep,
} from './repeat-step.ts';
import { lineText, namedLines, type StepFindings } from './sentences.ts';
import type { StepToExplain } from './suspect-step.ts';
import { circularImportLines, droppedLines, trapLines } from './traps.ts';
import { lineOf, typeScriptStepCode } from './typescript-step-code.ts';

/** The steps of one server or client. */
interface NodeHistory<Handlers> {
  /** The export that runs on the node, such as `raft`. */
  readonly exported: keyof Handlers;
  /** All its calls up to the suspect, or up to the end of the run. */
  readonly calls: readonly RepeatableCall<Handlers>[];
  readonly suspect: StepToExplain | null;
  /**
   * Gets the findings of `pointers.ts`, and returns those to report instead. Lab 3 uses it to follow its own values.
   */
  refine?(
    usual: StepFindings,
    code: ProbedCode,
    probed: ProbedStep,
    runsInEveryEvent: LineTest,
  ): StepFindings;
}

/** Repeats the steps of one server or client, and returns the findings about the last. They are empty if that fails. */
export function diagnoseTypeScript<Handlers extends object>(
  loaded: LoadedCode<Handlers>,
  history: NodeHistory<Handlers>,
  alive: () => void,
): StepFindings {
  try {
    const code = probedCodeOf(loaded);
    const repeated = repeatStep(
      code,
      { ...history, calls: code.watchingLast(history.calls) },
      alive,
    );
    if (repeated === null) return {};
    const { hits, outside } = repeated;
    const { suspect } = history;
    const traps = [
      ...circularImportLines(code.parsed),
      ...trapLines(hits),
      ...(outside === null ? [] : outsideLines(code, outside)),
    ];
    if (suspect === null) return { traps };
    traps.push(...droppedLines(hits, suspect));
    // The cast is safe: if the simulator has refused an effect, it has already accepted the state.
    const step = withInvalidEffectCause(suspect, resultOf(hits) as Step);
    const stepCode = typeScriptStepCode(code, repeated, step);
    // The layers of labs 2F to 2H and the services of lab 3 have their own rules.
    const isPlainRaft = history.exported === 'raft' && !step.hasLayers;
    const ofObjects = isPlainRaft ? objectPointers(step, code, stepCode.runsInEveryEvent) : null;
    const usual = pointersTo(step, stepCode, ofObjects);
    const found = history.refine?.(usual, code, repeated, stepCode.runsInEveryEvent) ?? usual;
    const quote = new StepQuotes(code, step.path ?? []).of(namedLines(found), step);
    return { ...found, quote, traps, remark: step.remark };
  } catch {
    // Code that notices the probes can throw anything. The report is complete without these lines.
    return {};
  }
}

/** Writes the sentences about data that a submission keeps outside its state. If possible, they name the variable. */
function outsideLines(code: ProbedCode, { n, hits, changed }: OutsideState): readonly string[] {
  const ran = new Set(hits.map(({ site }) => site));
  for (const variable of changed) {
    // Prefer an expression, which is more exact than a whole statement.
    const expression = [...ran].find(
      (site) => site.use.kind !== 'statement' && reads(site, variable),
    );
    const site = expression ?? [...ran].findLast((one) => reads(one, variable));
    if (site === undefined) continue;
    const name = `\`${code.parsed.nameOf(variable.id)}\` (${placeText(variable.place)})`;
    return [
      `State outside the state: ${name} changes. Move it into the state.`,
      `Event #${n} uses it at ${lineText(lineOf(code, site))}.`,
    ];
  }
  return [
    `State outside the state: with freshly loaded code, event #${n} ends differently.`,
    'Keep all data of a server in its state.',
  ];
}

function reads({ node }: ProbeSite, { id }: ModuleVariable): boolean {
  return mentions(node, [id.name]);
}
