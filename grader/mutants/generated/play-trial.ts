/**
 * Plays trials. A trial is one test of a generated mutant, such as a run or a search (`trials.ts`).
 *
 * This code runs in a process of its own, because a mutant may use up the memory.
 */

import { allLabs } from '../../../labs/optional.ts';
import type { Property } from '../../checkers/property.ts';
import { judged, judgedById } from '../../formal/conformance/judged-scenario.ts';
import type { Specification } from '../../formal/conformance/spec-query.ts';
import { loadSpecification } from '../../formal/conformance/spec-source.ts';
import { handlersOf, walk } from '../../formal/conformance/walk.ts';
import { labWith, mainFilesOf } from '../../run/lab.ts';
import type { MainFile } from '../../run/lab-kinds.ts';
import { play } from '../../run/play.ts';
import type { Scenario } from '../../run/scenario.ts';
import { SubmissionError } from '../../run/submission-error.ts';
import type { RunResult } from '../../run/verdict.ts';
import type { Bundle } from '../../sandbox/compile/bundle.ts';
import { type LoadedRaft, load } from '../../sandbox/load/load.ts';
import { serveTasks } from '../../sandbox/process/task-process.ts';
import type { JobHandler } from '../../worker/job-handler.ts';
import { LOADERS } from '../../worker/loaders.ts';
import { UNWATCHED } from '../gradings.ts';
import { allRaftLabs as labs } from '../labs.ts';
import { installProbes } from './probes.ts';
import type { TrialRequest, TrialResult } from './trial-process.ts';
import { hasSearch, type MutantTrial } from './trials.ts';

type TrialOf<Kind> = Extract<MutantTrial, { readonly kind: Kind }>;

/** A Raft or a service. It is loaded when a trial first needs it. */
class CodeOnTrial {
  readonly #bundle: Bundle;
  readonly specification: Specification;
  #subject: LoadedRaft | undefined;
  #jobs: JobHandler | undefined;

  constructor(bundle: Bundle, specification: Specification) {
    this.#bundle = bundle;
    this.specification = specification;
  }

  get subject(): LoadedRaft {
    this.#subject ??= load(this.#bundle);
    return this.#subject;
  }

  /** Loads the code, and returns the function that does jobs on it. Only the first call's `main` counts. */
  jobs(main: MainFile = 'raft.ts'): JobHandler {
    if (this.#jobs === undefined) {
      const createHandler = LOADERS[main](this.#bundle, {});
      this.#jobs = createHandler({ labs: allLabs, specification: () => this.specification });
    }
    return this.#jobs;
  }
}

/** Answers the requests of a `TrialProcess`, until the parent process ends. */
export async function serveTrials(): Promise<void> {
  const specification = await loadSpecification();
  const hits = installProbes();
  let code: CodeOnTrial | undefined;
  serveTasks(async ({ trial, bundle }: TrialRequest): Promise<TrialResult> => {
    try {
      if (bundle !== undefined) code = new CodeOnTrial(bundle, specification);
      if (code === undefined) throw new Error('the first request has no Raft');
      if (trial.kind === 'scenario') return playSeeds(trial, code, hits);
      const text = await failureOf(trial, code);
      return text === null ? { kind: 'passed' } : { kind: 'failed', text };
    } catch (error) {
      if (error instanceof SubmissionError) return { kind: 'failed', text: error.message };
      return { kind: 'fault', text: String(error) };
    }
  });
}

/**
 * Plays a scenario with each seed, until one fails.
 *
 * @param hits - The set to which probes add their numbers during a run, see `probes.ts`.
 */
function playSeeds(
  { scenario, seeds }: TrialOf<'scenario'>,
  code: CodeOnTrial,
  hits: Set<number>,
): TrialResult {
  const [main] = mainFilesOf([labWith(allLabs, scenario)]);
  const doJob = code.jobs(main);
  let events = 0;
  hits.clear();
  for (const seed of seeds) {
    const { result } = doJob({ kind: 'play', scenario, seed, checkDeterminism: false }, UNWATCHED);
    if (result.verdict !== 'passed') return { kind: 'failed', text: runText(result) };
    events += result.events;
  }
  return { kind: 'passed', events, hits: [...hits] };
}

/** The first failure in one line; `null` if the Raft passes. */
async function failureOf(
  trial: Exclude<MutantTrial, TrialOf<'scenario'>>,
  raft: CodeOnTrial,
): Promise<string | null> {
  switch (trial.kind) {
    case 'load':
      // This throws a `SubmissionError` if the code does not load.
      raft.jobs(trial.main);
      return null;
    case 'search':
      return searchFinding(trial, raft);
    case 'steps':
      return forbiddenStep(trial, raft);
    case 'model':
      return modelDifference(trial, raft);
  }
}

/** Runs the search of a scenario with a multiple of its budget, and describes the first failure. */
function searchFinding(trial: TrialOf<'search'>, raft: CodeOnTrial): string | null {
  const part = judgedById(labs, trial.scenario, () => raft.specification);
  const { search } = part.scenario;
  if (search === undefined) throw new Error(`${trial.scenario} has no search`);
  const steps = trial.times * search.steps;
  for (const seed of trial.seeds) {
    const result = search.find({ ...part, subject: raft.subject, seed }, steps);
    if (result === null || result.verdict === 'passed') continue;
    return `a search of ${steps.toLocaleString('en-US')} steps, ${runText(result)}`;
  }
  return null;
}

/** Lets the specification judge the start of one run of each scenario, and describes the first step that it forbids. */
function forbiddenStep(trial: TrialOf<'steps'>, raft: CodeOnTrial): string | null {
  const { subject, specification } = raft;
  for (const lab of labs.filter(({ id }) => trial.labs.includes(id))) {
    for (const scenario of lab.scenarios.filter((one) => !hasSearch(one))) {
      // The run ends early, so it need not reach the scenario's milestones (`sometimes`).
      const specified: Scenario = { ...scenario, isSpecified: true, sometimes: [] };
      const part = judged(lab, specified, () => specification);
      const properties = [...part.properties, endsAfter(trial.events)];
      const result = play({ ...part, properties, subject, seed: 1 });
      if (result.verdict === 'wrong') return `the specification, in ${runText(result)}`;
    }
  }
  return null;
}

/**
 * A property that is "broken" after this many events, to end a run early. That does not fail the run, because only the
 * specification judges it.
 */
function endsAfter(events: number): Property {
  return {
    id: 'short-run',
    sentence: `A run has at most ${events} events.`,
    paper: '',
    watch: () => (event) => (event.n < events ? null : 'the run is long enough'),
  };
}

/** Compares the Raft with the specification in the first states of a model, and describes the first difference. */
async function modelDifference(
  { model, states }: TrialOf<'model'>,
  { subject }: CodeOnTrial,
): Promise<string | null> {
  const results = await walk({ raft: handlersOf(subject.boot()) }, { model, stateLimit: states });
  const text = results.get('raft')?.difference?.text;
  if (text === undefined) return null;
  // The text lists the server's state: the line `  before:`, and its fields, which are indented by four spaces.
  const withoutState = text.split('\n').filter((line) => !/^( {4}| {2}before:)/.test(line));
  return `the specification, in the model ${model}: ${withoutState.map((line) => line.trim()).join(' ')}`;
}

function runText({ scenario, seed, rule, verdict, text }: RunResult): string {
  return `${scenario} seed ${seed}: ${rule?.id ?? verdict}: ${text}`;
}
