/** Runs the kit's own checker on one model, and collects the evidence for its verdict. */
import { getHeapStatistics } from 'node:v8';
import { shorterStory } from '../../formal/conformance/shrink/shorter-story.ts';
import { shorterWalk } from '../../formal/conformance/shrink/shorter-walk.ts';
import { specStates } from '../../formal/conformance/spec-state.ts';
import { checkModel, type Walks } from '../../formal/tla/check/check.ts';
import type { Model } from '../../formal/tla/check/model.ts';
import type { CheckResult } from '../../formal/tla/check/outcome.ts';
import type { Report } from '../../formal/tla/check/search.ts';
import type { WalkReport } from '../../formal/tla/check/simulate.ts';
import { needsWalks } from '../../formal/tla/tlc/default-check.ts';
import { loadJob } from '../../formal/tla/tlc/embedded.ts';
import { drawsStories, type Job } from '../../formal/tla/tlc/models.ts';
import { replayedWalk, withoutChance } from '../../formal/tla/tlc/replay-walk.ts';
import { ownEvidence } from '../../formal/tla/verdict/own-evidence.ts';
import type { CheckEvidence, CheckExtent } from '../../formal/tla/verdict/verdict.ts';
import { isOfDisk } from './disk-story.ts';
import type { ModelSelection, NamedModel } from './model-names.ts';
import { foreignLine, propertyThrows } from './own-run.ts';
import { withoutNumber } from './printed-run.ts';
import { isOfService } from './service-story.ts';
import { specOutput, writeGraph } from './spec-output.ts';

/** The options of `raft-lab spec`. */
export interface SpecOptions extends ModelSelection {
  /** The number of states after which a search gives up. */
  readonly states: number;
  readonly coverage?: true;
  /** The file for the graph of the states. */
  readonly dot?: string;
  /** The folder with the specification. */
  readonly folder: string;
  /** The start of the command that checks a model with TLC; by default that of the kit. */
  readonly tlc?: string;
  readonly simulate?: true;
  /** Set in the second pass of the default check. A report then names the whole check as the command to repeat. */
  readonly isSecondPass?: true;
  /** The properties that the default check leaves to TLC. */
  readonly leftOut?: readonly string[];
  readonly seed: number;
  readonly behaviours: number;
  readonly depth: number;
}

/** The walks of a command that has no options for them. */
export const USUAL_WALKS: Walks = { seed: 1, behaviours: 1_000, depth: 100 };

/**
 * The result of a full search or of random walks. `isErrorOfProperty` is true if an evaluation error arose in a
 * property, and not in a step.
 */
export type AnyReport = (Report | WalkReport) &
  Pick<Model, 'modules'> & { readonly isErrorOfProperty: boolean };

/** Returns the states that a check of this job must cover. */
export function extentOf(job: Job, { simulate, behaviours, depth }: SpecOptions): CheckExtent {
  const isWide = needsWalks(job);
  if (!simulate && !isWide) return { kind: 'search' };
  return { kind: 'walks', behaviours, depth, needsGoals: isWide };
}

/**
 * Searches all states of a job, or walks at random. The counterexample of a random walk is then shortened.
 *
 * @param narrowed - Changes the compiled model before the check, for example to leave out properties.
 */
export async function runModel(
  named: NamedModel,
  options: SpecOptions,
  narrowed = (model: Model): Model => model,
): Promise<{ readonly report: AnyReport; readonly evidence: CheckEvidence }> {
  const { name, folder, job } = named;
  const { coverage = false, states: stateLimit, seed } = options;
  const loaded = await loadJob(folder, job, { coverage, ...parseCache() });
  const model = narrowed({
    ...loaded,
    walksOnAfterErrors: options.isSecondPass === true && drawsStories(job),
  });
  if (options.dot !== undefined) writeGraph(name, model, specOutput(options.dot, options.folder));
  const extent = extentOf(job, options);
  const walks =
    extent.kind === 'walks' ? { seed, behaviours: extent.behaviours, depth: extent.depth } : null;
  const progress = (line: string) => console.error(`  ${line}`);
  const checked = checkModel(model, { walks, stateLimit, isMemoryFull, progress });
  const isErrorOfProperty =
    checked.outcome.kind === 'error' &&
    propertyThrows(
      model,
      checked.outcome.trace.map(({ values }) => values),
    );
  const outcome = walks === null ? checked.outcome : await shortened(checked.outcome, model, named);
  const report = { ...checked, outcome, modules: model.modules, isErrorOfProperty };
  return { report, evidence: ownEvidence(model, report) };
}

/** Shortens the counterexample of a random walk. Any other outcome stays as it is. */
async function shortened(
  outcome: CheckResult,
  model: Model,
  { folder, job }: NamedModel,
): Promise<CheckResult> {
  if (!('property' in outcome)) return outcome;
  const { variables } = model.machine;
  const load = (one: Job) => loadJob(folder, one, parseCache());
  if (drawsStories(job)) {
    const shorter = await shorterStory(outcome, job, load);
    // A step that was left out may have been needed for a guard that the user has put into Next.
    const run = { job, modules: model.modules, states: specStates(shorter.trace, variables) };
    return (await foreignLine(folder, run, withoutNumber)) === undefined ? shorter : outcome;
  }
  if (!isOfService(variables) && !isOfDisk(variables))
    return await shorterWalk(model, outcome, job, load);
  // The service and the disk make random choices, which a replay cannot repeat, so it gets a model without them.
  return replayedWalk(await load(withoutChance(job, model)), outcome);
}

/** The option for the folder of the build cache, which also keeps parsed modules. */
function parseCache(): { readonly kept?: string } {
  const kept = process.env['RAFT_LAB_BUILT'];
  return kept === undefined ? {} : { kept };
}

/** The share of the heap at which a check stops. Near the end, V8 only collects garbage, and then aborts. */
const HEAP_SHARE_MAX = 0.7;

export function isMemoryFull(): boolean {
  const { used_heap_size: used, heap_size_limit: limit } = getHeapStatistics();
  return used > limit * HEAP_SHARE_MAX;
}
