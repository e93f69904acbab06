/**
 * The functions of `grader/index.ts` in version 0.1.0 that need Node.js. They work in a clone; new code uses the library.
 *
 * Browsers load `grader/index.ts`, too. So these functions load their code only when they are called.
 */
import type { Lab } from '../lab.ts';
import type { ScenarioGrade } from '../points.ts';
import type { Scenario } from '../scenario.ts';
import type { Recording } from '../verdict.ts';

interface OldSubmission {
  readonly folder: string;
  play(lab: Lab, scenario: Scenario): ScenarioOutcome;
}

interface OldFailedRun {
  /** `null` if a stub ended the run. */
  readonly recording: Recording | null;
  /** `null` if the run broke no rule. */
  readonly broken: { readonly rule: string; readonly kind: Scenario['kind'] } | null;
  /** Describes the run. `specification` is what the specification says about it. */
  report(specification?: readonly string[]): string;
}

export type { OldFailedRun as FailedRun, OldSubmission as LoadedSubmission };

export interface ScenarioOutcome {
  readonly grade: ScenarioGrade;
  /** `null` if every seed passed. */
  readonly failed: OldFailedRun | null;
}

/** Loads the submission in a folder. `confined` freezes the built-in objects of this process for good. */
export async function loadSubmission(
  folder: string,
  options: { readonly confined?: boolean } = {},
): Promise<OldSubmission> {
  return (await inNode()).load(folder, options);
}

/** Plays a scenario with its default seeds. */
export function playScenario(
  lab: Lab,
  scenario: Scenario,
  submission: OldSubmission,
): ScenarioOutcome {
  return submission.play(lab, scenario);
}

/** Makes this process a worker of the grader. */
export function serve(labs: readonly Lab[]): void {
  void inNode().then((engine) => engine.serve(labs));
}

function inNode(): Promise<{ load: typeof loadSubmission; serve: typeof serve }> {
  // Bundlers do not follow a computed path. A minifier would put a plain constant back into the import.
  const path = ['../../worker/local/engine-in-node', 'ts'].join('.');
  return import(/* @vite-ignore */ path);
}
