/** Plays trials. This code runs in a process of its own, because a mutant may use up the memory. */

import type { Property } from '../../checkers/property.ts';
import { judged, judgedById } from '../../formal/conformance/judged-scenario.ts';
import type { Specification } from '../../formal/conformance/spec-query.ts';
import { loadSpecification } from '../../formal/conformance/spec-source.ts';
import { handlersOf, walk } from '../../formal/conformance/walk.ts';
import { serveTasks } from '../../grade/process/task-process.ts';
import { type LoadedRaft, load } from '../../grade/sandbox/load.ts';
import { play } from '../../run/play.ts';
import { SubmissionError } from '../../run/submission-error.ts';
import type { RunResult } from '../../run/verdict.ts';
import { allRaftLabs as labs } from '../labs.ts';
import type { TrialRequest, TrialResult } from './trial-process.ts';
import { hasSearch, type MutantTrial } from './trials.ts';

type TrialOf<Kind> = Extract<MutantTrial, { readonly kind: Kind }>;

interface RaftOnTrial {
  readonly subject: LoadedRaft;
  readonly specification: Specification;
}

/** Answers the requests of a `TrialProcess`, until the parent process ends. */
export async function serveTrials(): Promise<void> {
  const specification = await loadSpecification();
  let subject: LoadedRaft | undefined;
  serveTasks(async ({ trial, bundle }: TrialRequest): Promise<TrialResult> => {
    try {
      if (bundle !== undefined) subject = load(bundle);
      if (subject === undefined) throw new Error('the first request has no Raft');
      const text = await failureOf(trial, { subject, specification });
      return text === null ? { kind: 'passed' } : { kind: 'failed', text };
    } catch (error) {
      if (error instanceof SubmissionError) return { kind: 'failed', text: error.message };
      return { kind: 'fault', text: String(error) };
    }
  });
}

/** The first failure in one line; `null` if the Raft passes. */
async function failureOf(trial: MutantTrial, raft: RaftOnTrial): Promise<string | null> {
  switch (trial.kind) {
    case 'load':
      return null;
    case 'scenario':
      return failedSeed(trial, raft);
    case 'search':
      return searchFinding(trial, raft);
    case 'steps':
      return forbiddenStep(trial, raft);
    case 'model':
      return modelDifference(trial, raft);
  }
}

function failedSeed(trial: TrialOf<'scenario'>, raft: RaftOnTrial): string | null {
  const part = judgedById(labs, trial.scenario, () => raft.specification);
  for (const seed of trial.seeds) {
    const result = play({ ...part, subject: raft.subject, seed });
    if (result.verdict !== 'passed') return runText(result);
  }
  return null;
}

function searchFinding(trial: TrialOf<'search'>, raft: RaftOnTrial): string | null {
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

function forbiddenStep(trial: TrialOf<'steps'>, raft: RaftOnTrial): string | null {
  const { subject, specification } = raft;
  for (const lab of labs.filter(({ id }) => trial.labs.includes(id))) {
    for (const scenario of lab.scenarios.filter((one) => !hasSearch(one))) {
      const part = judged(
        lab,
        { ...scenario, isSpecified: true, sometimes: [] },
        () => specification,
      );
      const properties = [...part.properties, endsAfter(trial.events)];
      const result = play({ ...part, properties, subject, seed: 1 });
      if (result.verdict === 'wrong') return `the specification, in ${runText(result)}`;
    }
  }
  return null;
}

/** Ends a run early. The run still passes if only the specification judges it. */
function endsAfter(events: number): Property {
  return {
    id: 'short-run',
    sentence: `A run has at most ${events} events.`,
    paper: '',
    watch: () => (event) => (event.n < events ? null : 'the run is long enough'),
  };
}

async function modelDifference(
  { model, states }: TrialOf<'model'>,
  { subject }: RaftOnTrial,
): Promise<string | null> {
  const results = await walk({ raft: handlersOf(subject.boot()) }, { model, stateLimit: states });
  const text = results.get('raft')?.difference?.text;
  if (text === undefined) return null;
  const withoutState = text.split('\n').filter((line) => !/^( {4}| {2}before:)/.test(line));
  return `the specification, in the model ${model}: ${withoutState.map((line) => line.trim()).join(' ')}`;
}

function runText({ scenario, seed, rule, verdict, text }: RunResult): string {
  return `${scenario} seed ${seed}: ${rule?.id ?? verdict}: ${text}`;
}
