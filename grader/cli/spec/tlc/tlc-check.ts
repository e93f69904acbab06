/**
 * The work of `raft-lab spec tlc`: checks models, weakenings and recorded runs with TLC, the official model checker.
 *
 * The kit's own checker helps before and after TLC, for example to confirm that the user's Raft allows a
 * counterexample. It supports less of TLA+. Where it cannot load a model, `catch(leftToTlc)` gives `null`, and we go on
 * without its help.
 */

import { join } from 'node:path';
import { visible } from '../../../base/text/visible.ts';
import { traceJob } from '../../../formal/conformance/trace-job.ts';
import { checkModel } from '../../../formal/tla/check/check.ts';
import { SpecError } from '../../../formal/tla/error.ts';
import { outcomeLine } from '../../../formal/tla/report.ts';
import { type Coverage, coverageLines, mergeCoverage } from '../../../formal/tla/tlc/coverage.ts';
import { leftOutProperties } from '../../../formal/tla/tlc/default-check.ts';
import { jobOutline, loadJob } from '../../../formal/tla/tlc/embedded.ts';
import type { Ending } from '../../../formal/tla/tlc/ending.ts';
import { tlcEvidence } from '../../../formal/tla/tlc/evidence.ts';
import { leftToTlc } from '../../../formal/tla/tlc/goals.ts';
import { FAIRNESS_CHECK, withModelChecks } from '../../../formal/tla/tlc/model-checks.ts';
import { usesLiveSpec } from '../../../formal/tla/tlc/models.ts';
import { removeRun, type TlcRun } from '../../../formal/tla/tlc/run.ts';
import type { ModelOutline } from '../../../formal/tla/verdict/outline.ts';
import {
  type CheckRequest,
  type CheckVerdict,
  decideVerdict,
  outlineOfSteps,
} from '../../../formal/tla/verdict/verdict.ts';
import { coveredLine, folderLine, gapLines } from '../../../formal/tla/verdict/verdict-lines.ts';
import { VALIDATE_TRACE } from '../../../grade/trace-file.ts';
import { shellWord } from '../../../run/report/replay-hint.ts';
import { SubmissionError } from '../../../run/submission-error.ts';
import { readRecording } from '../../../trace/lines.ts';
import { refuseOn, UsageError } from '../../command-line.ts';
import { counted, paint, print } from '../../common/terminal.ts';
import { inReader, readTraceText } from '../../common/trace-file.ts';
import { folderWords } from '../folder.ts';
import { argumentsFor, isFile, type NamedModel, requestFor } from '../model-names.ts';
import { caveatLines, foreignLine, stepThrows } from '../own-run.ts';
import type { NameStep } from '../printed-run.ts';
import {
  extensionIn,
  kindLine,
  kindOf,
  madeUpLines,
  PROVED,
  provedLines,
} from '../property-kinds.ts';
import { isMemoryFull } from '../run-model.ts';
import { describeEnding, printedLines, readStates, warningLines } from './tlc-lines.ts';
import { observeTlc, type TlcOptions, tlcExtent, tlcJar } from './tlc-run.ts';

/**
 * Returns whether all models hold, and all weakenings break their properties.
 *
 * @param names - The names on the command line.
 */
export async function checkWithTlc(
  models: readonly NamedModel[],
  names: readonly string[],
  options: TlcOptions,
): Promise<boolean> {
  const selection = [...names, ...(options.weakenings ? ['--weakenings'] : [])];
  const jar = await tlcJar(ownCheck(selection, options.folder));
  const coverage: Coverage[] = [];
  let passed = true;
  for (const model of models) {
    // The default check searches its two small models of liveness, because random walks cannot pass them.
    const { simulate: _, ...searching } = options;
    const isSearched = names.length === 0 && leftOutProperties(model.folder, model.job).length > 0;
    const good = await checkOne(model, { ...(isSearched ? searching : options), jar }, (one) =>
      coverage.push(one),
    );
    passed &&= good;
  }
  if (options.coverage) print(coverageLines(mergeCoverage(coverage)));
  return passed;
}

/** Returns whether the specification allows each step of a recorded run. */
export async function checkTrace(file: string, options: TlcOptions): Promise<boolean> {
  const text = await readTraceText(file);
  await inReader(file, VALIDATE_TRACE, { text });
  const { job, events } = await traceJob(readRecording(text)).catch(
    refuseOn(SubmissionError, file),
  );
  const jar = await tlcJar(`npx raft-lab explain ${shellWord(file)}`);
  const request: CheckRequest = {
    folder: options.folder,
    model: outlineOfSteps('each step of the run'),
    extent: { kind: 'search' },
    isOfTrace: true,
  };
  const observed = await observeTlc(job, request, { ...options, jar });
  const verdict = decideVerdict(request, tlcEvidence(request, observed));
  const { run } = observed;
  const { ending } = run;
  print([`${verdictWord(verdict.passed)}  ${counted(events.length, 'step')}: ${figures(run)}`]);
  print([`      ${folderLine(request)}`, ...gapLines(verdict).map(visible)]);
  if (ending.kind === 'failed') print([ending.text]);
  if (ending.kind === 'violated') {
    print([`No action allows event ${events[ending.trace.length - 1]}.`]);
  }
  if (verdict.passed) await removeRun(run);
  return verdict.passed;
}

/** Checks a model or a weakening, prints the result, and returns whether it passed. */
async function checkOne(
  model: NamedModel,
  options: TlcOptions & { readonly jar: string },
  onCoverage: (of: Coverage) => void,
): Promise<boolean> {
  const { name, job, weakening } = model;
  const outline = await readOutline(model);
  if (outline === null) return false;
  if (options.distributed && outline.properties.some(({ about }) => about.includes('liveness'))) {
    throw new UsageError(
      `TLC cannot check liveness with --distributed. Check ${name} without that option.`,
    );
  }
  if (weakening === null && !(await isFair(model))) return false;
  if (await listsProved(model)) return false;
  const request = requestFor(model, outline, tlcExtent(job, options));
  const observed = await observeTlc(job, request, options);
  if (observed.coverage !== undefined) onCoverage(observed.coverage);
  const verdict = decideVerdict(request, tlcEvidence(request, observed));
  const { run } = observed;
  print(resultLines(model, { request, run, verdict }));
  // A weakening's counterexample is shown only with one worker, because it is then the shortest.
  if (verdict.passed && (weakening === null || options.workers > 1)) {
    await removeRun(run);
    return true;
  }
  print(await endingLines(model, { request, run, verdict }, options));
  return verdict.passed;
}

/** Reads what a model asks for. If the kit cannot read it, it prints a failure, and returns `null`. */
async function readOutline({ name, folder, job }: NamedModel): Promise<ModelOutline | null> {
  try {
    return await jobOutline(folder, job);
  } catch (error) {
    if (!(error instanceof SpecError)) throw error;
    print([`${verdictWord(false)}  ${name}`, ...error.message.split('\n').map(visible)]);
    return null;
  }
}

interface JudgedRun {
  readonly request: CheckRequest;
  readonly run: TlcRun;
  readonly verdict: CheckVerdict;
}

/** Returns the verdict, what it covers or lacks, and TLC's remarks. */
function resultLines(model: NamedModel, { request, run, verdict }: JudgedRun): readonly string[] {
  const { name, weakening, violates } = model;
  const { passed } = verdict;
  const expected = violates === null || passed ? '' : `, expected: ${violates}`;
  const { ending } = run;
  const result = ending.kind === 'violated' ? `${ending.property} does not hold${expected}; ` : '';
  const holds = passed && weakening === null;
  return [
    `${verdictWord(passed)}  ${name}: ${result}${figures(run)}`,
    `      ${holds ? coveredLine(request) : folderLine(request)}`,
    ...gapLines(verdict).map(visible),
    ...warningLines(run, verdict),
    ...(isFile(name) ? printedLines(run) : []),
  ];
}

/** Describes the counterexample or the error of a run, and what it means. */
async function endingLines(
  model: NamedModel,
  { request, run }: JudgedRun,
  options: TlcOptions,
): Promise<readonly string[]> {
  const { ending } = run;
  const hasEnd = ending.kind === 'holds' || ending.lasso === null;
  const file = join(run.folder, 'counterexample.jsonl');
  const { lines, nameStep } = await describeEnding(model.job.name, ending, file, {
    folder: model.folder,
    words: ['tlc', ...argumentsFor(model, options, ['behaviours'])],
    isShortest: request.extent.kind === 'search' && options.workers === 1 && hasEnd,
  });
  const kept = `The files of this run are in ${run.folder}.`;
  if (model.weakening !== null && ending.kind === 'violated') return lines;
  if (ending.kind === 'violated')
    return [...lines, kept, ...(await meaningLines(model, ending, nameStep))];
  const hasTrace = ending.kind === 'failed' && ending.trace.length > 0;
  return [...lines, kept, ...(hasTrace ? await foreignLines(model, ending, nameStep) : [])];
}

/** True if a job lists the property {@link PROVED}, which TLC cannot check. It then prints a failure. */
async function listsProved({ name, folder, job }: NamedModel): Promise<boolean> {
  const model = job.config.includes(PROVED) ? await loadJob(folder, job).catch(leftToTlc) : null;
  const lines = model === null ? [] : provedLines(model);
  if (lines.length > 0) print([`${verdictWord(false)}  ${name}`, ...lines]);
  return lines.length > 0;
}

/** The kit's checker takes some minutes for this many states. */
const FAIRNESS_STATES_MAX = 200_000;

/**
 * Checks that a model's fairness conditions hide no stuck run, and prints a failure. TLC checks liveness only in fair
 * runs, so it would ignore a run in which a step that fairness demands is impossible. The kit's checker looks for such
 * a run first. Returns `true` if it finds none, or cannot tell.
 */
async function isFair({ name, folder, job }: NamedModel): Promise<boolean> {
  const checked = usesLiveSpec(job) ? await withModelChecks(folder, job).catch(leftToTlc) : job;
  // An unchanged configuration has no check to run.
  if (checked === null || checked.config === job.config) return true;
  const model = await loadJob(folder, checked).catch(leftToTlc);
  if (model === null) return true;
  const invariants = model.invariants.filter((one) => one.name === FAIRNESS_CHECK);
  const { outcome } = checkModel(
    { ...model, invariants, steps: [] },
    {
      walks: null,
      stateLimit: FAIRNESS_STATES_MAX,
      isMemoryFull,
      progress: (line) => print([`      ${line}`]),
    },
  );
  if (outcome.kind === 'limit' || outcome.kind === 'error')
    print([`${FAIRNESS_CHECK} is not checked completely. ${outcomeLine(outcome, '')}`]);
  if (outcome.kind !== 'invariant') return true;
  print([
    `${verdictWord(false)}  ${name}: ${FAIRNESS_CHECK} does not hold. The cluster can get stuck after ${counted(outcome.trace.length - 1, 'step')}, in a run that TLC would leave out as unfair.`,
    `To see it: ${ownCheck([name], folder)}`,
  ]);
  return false;
}

/**
 * Returns a warning if TLC's counterexample may say nothing about the user's Raft: if it takes a step that only the
 * model has (see `foreign-step.ts`), or starts in a made-up state.
 */
async function foreignLines(
  { name, folder, job }: NamedModel,
  { kind, trace }: Exclude<Ending, { readonly kind: 'holds' }>,
  nameStep: NameStep,
): Promise<readonly string[]> {
  const model = await loadJob(folder, job).catch(leftToTlc);
  if (model === null) {
    // Only a model of Raft needs the warning.
    const variables = trace[0]?.variables ?? {};
    if (!('currentTerm' in variables && 'committedIn' in variables)) return [];
    return [
      `The kit's checker cannot load ${name}, so it cannot confirm that your Raft allows this run.`,
    ];
  }
  const run = { job, modules: model.modules, states: readStates(trace) ?? [] };
  const endsInError = kind === 'failed' && stepThrows(model, run);
  if (kind === 'failed' && trace.length === 1 && !endsInError) return [];
  const line = await foreignLine(folder, { ...run, endsInError }, nameStep);
  return line === undefined ? madeUpLines(model.modules) : [line];
}

/** Says what a violated property means for the safety of the user's Raft (see `property-kinds.ts`). */
async function meaningLines(
  model: NamedModel,
  ending: Extract<Ending, { readonly kind: 'violated' }>,
  nameStep: NameStep,
): Promise<readonly string[]> {
  const { property } = ending;
  const loaded = await loadJob(model.folder, model.job).catch(leftToTlc);
  if (loaded === null) return await foreignLines(model, ending, nameStep);
  const kind = kindOf(property, loaded.modules);
  if (kind === null) return [];
  // The kit's checker goes on to Figure 3 alone only if it finds this failure too, and it cannot check liveness.
  const isOpen = (kind === 'helper' || kind === 'duty') && !loaded.unchecked.includes(property);
  const next = `To check Figure 3 alone: ${ownCheck([model.name], model.folder)}`;
  const notes = await foreignLines(model, ending, nameStep);
  if (kind !== 'Figure 3') return [...notes, kindLine(property, kind), ...(isOpen ? [next] : [])];
  if (notes.length > 0) return [...notes, next];
  return [
    ...(await caveatLines(model.folder, extensionIn(loaded.modules))),
    kindLine(property, kind),
  ];
}

/** The command for the kit's own checker. */
function ownCheck(names: readonly string[], folder: string): string {
  const isKnown = names.length > 0 && names.every(isFile);
  const words = [...names, ...(isKnown ? [] : folderWords(folder))];
  return ['npx raft-lab spec', ...words.map(shellWord)].join(' ');
}

function verdictWord(good: boolean): string {
  return good ? paint('green', 'pass') : paint('red', 'FAIL');
}

/** The numbers of a run of TLC: its states, its time, and the length of any counterexample. */
function figures({ counts, seconds, ending, distributed }: TlcRun): string {
  const time = `${seconds.toFixed(1)} s`;
  const trace = ending.kind === 'violated' ? ending.trace : [];
  const length = distributed
    ? ', with this last step'
    : `, after ${counted(trace.length - 1, 'step')}`;
  // A distributed run reports only the last step of a counterexample, and a step needs two states.
  const statesNeeded = distributed ? 2 : 1;
  const steps = trace.length >= statesNeeded ? length : '';
  if (counts === undefined) return time + steps;
  const { generated, distinct, depth } = counts;
  if (distinct === 0) return `${generated} states generated, ${time}${steps}`;
  if (distributed) return `${distinct} distinct states, ${time}${steps}`;
  return `${generated} states generated, ${distinct} distinct, depth ${depth}, ${time}${steps}`;
}
