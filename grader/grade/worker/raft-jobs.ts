/** The jobs of a worker that plays a Raft. */
import { explained } from '../../conformance/explained.ts';
import { type JudgedScenario, judgedById } from '../../conformance/judged-scenario.ts';
import type { OpenSpecification } from '../../conformance/spec-query.ts';
import { brokenRule } from '../../conformance/unspecified.ts';
import { checkDeterminism } from '../../run/determinism.ts';
import type { Lab } from '../../run/lab.ts';
import { mixed } from '../../run/mixed.ts';
import { play } from '../../run/play.ts';
import type { Subject } from '../../run/subject.ts';
import { type RunResult, resultWithoutRun } from '../../run/verdict.ts';
import type { TraceEvent } from '../../trace/event.ts';
import { toLines } from '../../trace/file.ts';
import { RunHash } from '../../trace/hash.ts';
import { type Recorded, readRecording } from '../../trace/lines.ts';
import {
  type JobReport,
  NOTHING_EXPLAINED,
  type ReplayJob,
  type RunDescription,
  type RunJob,
  type SearchJob,
  type SearchReport,
  type StreamedRun,
  shortLines,
  TRACE_MAX,
} from '../jobs.ts';
import { describeFailedRun } from './describe-run.ts';
import { explainRun } from './explain-run.ts';
import type { JobDoer, JobSignals, JobWatch } from './job-doer.ts';
import { replayRun } from './replay-run.ts';
import { Searching } from './searching.ts';

interface RaftContext {
  readonly labs: readonly Lab[];
  readonly subject: Subject;
  readonly specification: OpenSpecification;
  searching?: Searching;
}

/** @param parts - `beside` is another Raft that runs on every second server. */
export function raftJobs({
  beside,
  ...parts
}: RaftContext & { readonly beside: Subject | null }): JobDoer {
  const context = beside === null ? parts : { ...parts, subject: mixed(parts.subject, beside) };
  return (job, watch) => reportOn(context, job, watch);
}

function reportOn(context: RaftContext, job: RunJob, watch: JobWatch): JobReport {
  switch (job.kind) {
    case 'play':
      return playJob(context, job, watch.calling);
    case 'record':
      return recordJob(context, job, watch);
    case 'describe':
      return describeJob(context, job, watch);
    case 'explain':
      return explainJob(context, job, watch);
    case 'replay':
      return replayJob(context, job, watch.calling);
    case 'search':
      return searchJob(context, job, watch);
  }
}

/** A job that plays one scenario with one seed. */
type SeedJob = Exclude<RunJob, SearchJob | ReplayJob>;

function judgedIn({ labs, specification }: RaftContext, job: SeedJob): JudgedScenario {
  return judgedById(labs, job.scenario, specification);
}

function playOne(context: RaftContext, job: SeedJob, calling: JobSignals['calling']): RunResult {
  const { seed } = job;
  const { subject } = context;
  const record = job.kind !== 'play' || job.checkDeterminism;
  return play({ ...judgedIn(context, job), seed, subject, record, calling });
}

function playJob(context: RaftContext, job: SeedJob, calling: JobSignals['calling']): JobReport {
  const result = playOne(context, job, calling);
  const { subject } = context;
  return { kind: 'played', result: checkDeterminism(result, subject, { calling }) };
}

function searchJob(context: RaftContext, job: SearchJob, signals: JobSignals): SearchReport {
  if (context.searching?.part !== job.part) {
    context.searching = new Searching(job, context, signals);
  }
  return context.searching.do(job, signals);
}

function recordJob(
  context: RaftContext,
  job: SeedJob,
  { calling, keepTrace }: JobWatch,
): StreamedRun {
  const result = playOne(context, job, calling);
  const { recording } = result;
  const { run, events = [] } = recording ?? {};
  keepTrace(run === undefined ? [] : toLines(run, events, result));
  return { kind: 'recorded', result: { ...result, recording: null } };
}

/** Plays a run without judging it, and compares it with the specification. */
function explainJob(
  { labs, subject, specification }: RaftContext,
  job: SeedJob,
  { calling, alive }: JobWatch,
): JobReport {
  const scenario = labs.flatMap(({ scenarios }) => scenarios).find(({ id }) => id === job.scenario);
  const spec = specification();
  if (scenario === undefined || spec === null) throw new Error(`cannot explain ${job.scenario}`);
  // A search needs its rules to choose the run.
  const rules = scenario.search ? judgedById(labs, scenario.id, specification) : { properties: [] };
  const { recording, ...result } = play({
    ...rules,
    scenario,
    seed: job.seed,
    subject,
    record: true,
    calling,
  });
  const run = recording === null ? NOTHING_EXPLAINED : explainRun(spec, recording, { labs, alive });
  const forbidden = shortLines(run.forbidden);
  return { kind: 'explained', result: { ...result, recording: null }, ...run, forbidden };
}

function replayJob(
  { subject }: RaftContext,
  job: ReplayJob,
  calling: JobSignals['calling'],
): JobReport {
  const { isSame, lines } = replayRun(readRecording(job.trace), subject, calling);
  const result = resultWithoutRun(job, 'passed', '');
  return { kind: 'replayed', result, isSame, lines: shortLines(lines) };
}

function hashOf(events: readonly TraceEvent[], alive: () => void): string {
  const hash = new RunHash();
  for (const event of events) {
    hash.add(event);
    alive();
  }
  return hash.digest();
}

/** Returns the trace of a run, or `null` if it has more than `TRACE_MAX` characters. */
function shortTraceOf({ run, events, ended }: Recorded, alive: () => void): string | null {
  const lines: string[] = [];
  let length = -1;
  for (const line of toLines(run, events, ended)) {
    alive();
    length += line.length + 1;
    if (length > TRACE_MAX) return null;
    lines.push(line);
  }
  return lines.join('\n');
}

function describeJob(
  context: RaftContext,
  job: Extract<RunJob, { kind: 'describe' }>,
  { calling, alive }: JobWatch,
): RunDescription {
  const result = playOne(context, job, calling);
  const { recording } = result;
  const events = recording?.events ?? [];
  const hasTrace = recording !== null && events.length <= job.traceUpTo;
  const { subject, specification } = context;
  const { scenario, ...rules } = judgedIn(context, job);
  const { steps, code, shorter } = describeFailedRun(result, { ...rules, subject }, { alive });
  const explanation =
    job.traceUpTo === 0
      ? []
      : explained(specification(), shorter ?? (recording && { ...recording, ended: result }), {
          broken: brokenRule(scenario, result),
          labs: context.labs,
          alive,
        });
  return {
    kind: 'described',
    // The report shows one run, so the verdict text must come from that run.
    result: { ...result, text: shorter?.ended?.text ?? result.text, recording: null },
    steps,
    code,
    explanation: shortLines(explanation),
    shortTrace: shorter === null ? null : shortTraceOf(shorter, alive),
    trace: hasTrace ? shortTraceOf({ ...recording, ended: result }, alive) : null,
    hash: hashOf(events, alive),
  };
}
