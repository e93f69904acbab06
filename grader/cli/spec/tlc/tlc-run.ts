/** Runs TLC as a request demands, and collects what the verdict needs to know. */
import type { StateCounts } from '../../../formal/tla/check/search.ts';
import { type Coverage, coverageOf } from '../../../formal/tla/tlc/coverage.ts';
import { needsWalks, WALK_DEPTH } from '../../../formal/tla/tlc/default-check.ts';
import { runDistributed } from '../../../formal/tla/tlc/distributed.ts';
import type { ObservedRun } from '../../../formal/tla/tlc/evidence.ts';
import { leftToTlc, watched } from '../../../formal/tla/tlc/goals.ts';
import { initialStatesJob } from '../../../formal/tla/tlc/initial-states.ts';
import { findJar, NoTlc } from '../../../formal/tla/tlc/jar.ts';
import { askVersion, hasBug, PRINTS_COMPONENTS } from '../../../formal/tla/tlc/known-bugs.ts';
import type { Job } from '../../../formal/tla/tlc/models.ts';
import { withNewActions } from '../../../formal/tla/tlc/new-actions.ts';
import {
  behavioursPerWorker,
  type RunOptions,
  removeRun,
  runTlc,
  TLC_DEPTH,
} from '../../../formal/tla/tlc/run.ts';
import type { CheckExtent, CheckRequest } from '../../../formal/tla/verdict/verdict.ts';
import { UsageError } from '../../command-line.ts';
import { print } from '../../common/terminal.ts';
import { inKit } from '../../places.ts';
import type { ModelSelection } from '../model-names.ts';
import { findDoubts } from './tlc-doubts.ts';

/** The options of `raft-lab spec tlc`. */
export interface TlcOptions extends ModelSelection {
  /** The folder with the specification. */
  readonly folder: string;
  readonly workers: number;
  readonly coverage?: true;
  readonly simulate?: true;
  readonly behaviours: number;
  readonly distributed?: true;
  readonly address: string;
  readonly port: number;
}

const OUT = inKit('out/tlc');

/**
 * Finds TLC, or says how to get it.
 *
 * @param withoutTlc - A command that does the same check with the kit's own checker.
 */
export async function tlcJar(withoutTlc?: string): Promise<string> {
  try {
    return await findJar(process.env);
  } catch (error) {
    if (!(error instanceof NoTlc)) throw error;
    const other = withoutTlc && `\nThe kit's own checker needs neither Java nor TLC: ${withoutTlc}`;
    throw new UsageError(`${error.message}.${other ?? ''}`);
  }
}

/** Returns the states that TLC's check of this job must cover. */
export function tlcExtent(job: Job, options: TlcOptions): CheckExtent {
  const { distributed, simulate, workers } = options;
  const isWide = needsWalks(job);
  if (distributed) return { kind: 'distributed' };
  if (!simulate && !isWide) return { kind: 'search' };
  const behaviours = behavioursPerWorker(options.behaviours, workers) * workers;
  return { kind: 'walks', behaviours, depth: isWide ? WALK_DEPTH : TLC_DEPTH, needsGoals: isWide };
}

/** Runs TLC on a job. Unless TLC is distributed, it also watches the goals of the model. */
export async function observeTlc(
  written: Job,
  request: CheckRequest,
  options: TlcOptions & { readonly jar: string },
): Promise<ObservedRun & { readonly coverage?: Coverage }> {
  const { folder, model, extent } = request;
  const { jar, workers, coverage = false, address, port } = options;
  const manner = { jar, workers, onProgress: printProgress };
  const extended = (await withNewActions(folder, written).catch(leftToTlc)) ?? written;
  const { job, missed, allows } = await watched(folder, extended);
  const walks = extent.kind === 'walks' && { behaviours: extent.behaviours, depth: extent.depth };
  const hasInitials = model.properties.some(({ about }) => about.includes('initial'));
  // TLC's walks skip the initial part of a property, and its server skips each ASSUME.
  if ((walks && hasInitials) || (extent.kind === 'distributed' && model.hasAssumptions)) {
    const run = await runTlc(folder, OUT, initialStatesJob(job), { jar, workers: 1 });
    if (run.ending.kind !== 'holds') return { run, missedGoals: [], hasCheckedInitials: false };
    await removeRun(run);
  }
  if (extent.kind === 'distributed') {
    const onNews = (news: string) => print([`      ${news}`]);
    const run = await runDistributed(folder, OUT, extended, { ...manner, address, port, onNews });
    const rerun = (other: Job) => runTlc(folder, OUT, other, manner);
    const doubts = await findDoubts({ job: extended, request, run, hasLiveness: false }, rerun);
    return { run, missedGoals: [], hasCheckedInitials: true, doubts };
  }
  const hasLiveness = model.properties.some(({ about }) => about.includes('liveness'));
  const safeManner = {
    ...manner,
    ...walks,
    ...(hasLiveness && !walks && (await livenessManner(options))),
  };
  const run = await runTlc(folder, OUT, job, { ...safeManner, coverage });
  const rerun = (other: Job) => runTlc(folder, OUT, other, safeManner);
  return {
    run,
    doubts: await findDoubts({ job, request, run, hasLiveness }, rerun),
    missedGoals: missed(run.output),
    hasCheckedInitials: !walks || hasInitials,
    ...(coverage && { coverage: coverageOf(run.output, allows) }),
  };
}

/** Returns the options with which the jar's TLC avoids its known bugs in a search for liveness. */
async function livenessManner({
  jar,
  workers,
}: Pick<RunOptions, 'jar' | 'workers'>): Promise<Pick<RunOptions, 'workers' | 'javaOptions'>> {
  const version = await askVersion(jar);
  const javaOptions = hasBug(version, 'fullComponent') ? [PRINTS_COMPONENTS] : [];
  if (workers === 1 || !hasBug(version, 'livenessWithWorkers')) return { workers, javaOptions };
  print([`      ${version} checks liveness reliably only with one worker, so it gets one.`]);
  return { workers: 1, javaOptions };
}

function printProgress({ generated, distinct, queued, depth }: StateCounts): void {
  const states =
    distinct === 0
      ? `${generated} generated`
      : `depth ${depth}: ${generated} generated, ${distinct} distinct, ${queued} to do`;
  print([`      ${states}`]);
}
