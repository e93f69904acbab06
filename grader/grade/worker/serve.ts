/**
 * The program of a worker process: plays runs one after another and reports their results.
 *
 * Jobs arrive on standard input. Reports leave through a private pipe, in frames (`frames.ts`). Standard output and
 * standard error are free for `console.log`. During a run the worker reports every second that it is alive, so that
 * the grader can kill a process that hangs inside a call.
 */

import { explained } from '../../conformance/explained.ts';
import { type JudgedScenario, judgedById } from '../../conformance/judged-scenario.ts';
import { compiledOnce, type OpenSpecification } from '../../conformance/spec-query.ts';
import { brokenRule } from '../../conformance/unspecified.ts';
import { FrameReader, frameOf, READY, writeFrame } from '../../process/frames.ts';
import { checkDeterminism } from '../../run/determinism.ts';
import type { Lab } from '../../run/lab.ts';
import { mixed } from '../../run/mixed.ts';
import { play } from '../../run/play.ts';
import type { Subject } from '../../run/subject.ts';
import { SubmissionError } from '../../run/submission-error.ts';
import { type RunResult, resultWithoutRun } from '../../run/verdict.ts';
import type { Bundle } from '../../sandbox/bundle.ts';
import { completeStack, lockDown } from '../../sandbox/compartment.ts';
import { load } from '../../sandbox/load.ts';
import type { TraceEvent } from '../../trace/event.ts';
import { toLines } from '../../trace/file.ts';
import { RunHash } from '../../trace/hash.ts';
import { type Recorded, readRecording } from '../../trace/lines.ts';
import {
  type JobReport,
  type JobRequest,
  type NEXT_PIECE,
  NOTHING_EXPLAINED,
  PIECE_MAX,
  type ReplayJob,
  type RunDescription,
  type RunJob,
  reportOf,
  type SearchJob,
  type SearchReport,
  type StreamedRun,
  searchReportOf,
  shortLines,
  TRACE_MAX,
  type TracePiece,
  type WorkerMessage,
  type WorkerStart,
} from '../jobs.ts';
import { type ScenarioLibrary, withScripts } from '../private/load.ts';
import { describeFailedRun } from './describe-run.ts';
import { explainRun } from './explain-run.ts';
import { replayRun } from './replay-run.ts';
import { Searching, type Signals } from './searching.ts';

/** The file descriptor of the pipe for reports. */
const REPORTS = 3;
/** The time between keep-alive messages, in milliseconds. */
const SIGN_MS = 1_000;

type SendToGrader = (message: WorkerMessage | TracePiece) => void;

/**
 * Serves jobs until standard input ends.
 *
 * @param library - The module that private scenarios import.
 */
export function serve(labs: readonly Lab[], library: ScenarioLibrary = {}): void {
  const reader = new FrameReader(null);
  let context: Promise<WorkerContext> | null = null;
  process.stdin.on('end', () => process.exit());
  process.stdin.on('data', (piece: Buffer) => {
    for (const frame of reader.read(piece)) {
      if (context === null) context = openContext(labs, library, frame as WorkerStart);
      else void context.then((opened) => answer(opened, frame as JobRequest | typeof NEXT_PIECE));
    }
  });
}

async function openContext(
  labs: readonly Lab[],
  library: ScenarioLibrary,
  { rafts, specification, privateScripts = [], token }: WorkerStart,
): Promise<WorkerContext> {
  const send: SendToGrader = (message) => writeFrame(REPORTS, frameOf(token, message));
  const { bundle, beside, sandbox } = rafts;
  const confined = sandbox !== 'none';
  // Warms up hashing, which is ten times slower in V8 if it first runs after the lockdown.
  new RunHash().digest();
  if (confined) await lockDown();
  writeFrame(REPORTS, READY);
  try {
    const subject = mixedSubject(subjectOf(bundle, confined), beside, confined);
    return {
      labs: withScripts(labs, privateScripts, library),
      send,
      subject,
      specification: compiledOnce(specification),
      pieces: piecesOf([]),
    };
  } catch (error) {
    send(faultOf(error));
    throw error;
  }
}

function answer(context: WorkerContext, request: JobRequest | typeof NEXT_PIECE): void {
  try {
    if ('kind' in request) {
      context.send({ kind: 'piece', text: context.pieces.next().value ?? '' });
      return;
    }
    const { job, announce } = request;
    const alive = signsOfLife(context.send);
    context.send(
      reportOn(context, job, { alive, calling: announce ? announced(context.send) : alive }),
    );
  } catch (error) {
    context.send(faultOf(error));
  }
}

function reportOn(context: WorkerContext, job: RunJob, watch: Watch): JobReport {
  switch (job.kind) {
    case 'play':
      return playJob(context, job, watch.calling);
    case 'record':
      return recordJob(context, job, watch.calling);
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

function faultOf(error: unknown): WorkerMessage {
  const text = error instanceof Error ? (completeStack(error) ?? error.message) : String(error);
  return { kind: 'fault', text };
}

/** Called before every handler call. */
type Calling = (server: number, handler: string) => void;

function announced(send: SendToGrader): Calling {
  return (_, handler) => send({ kind: 'calling', handler });
}

/**
 * Returns a function that sends at most one keep-alive message per second. It must be called often, including between
 * handler calls.
 */
function signsOfLife(send: SendToGrader): () => void {
  let last = performance.now();
  return () => {
    const now = performance.now();
    if (now - last < SIGN_MS) return;
    last = now;
    send({ kind: 'alive' });
  };
}

interface Watch {
  readonly calling: Calling;
  /** See {@link signsOfLife}. */
  alive(): void;
}

/** Shared by all runs of this worker. */
interface WorkerContext {
  readonly labs: readonly Lab[];
  /** The submission, or the error that prevents loading it. */
  readonly subject: Subject | SubmissionError;
  readonly specification: OpenSpecification;
  readonly send: SendToGrader;
  searching?: Searching;
  /** The rest of the trace that was recorded last. */
  pieces: Iterator<string>;
}

function subjectOf(bundle: Bundle, confined: boolean): Subject | SubmissionError {
  try {
    return load(bundle, { confined });
  } catch (error) {
    if (error instanceof SubmissionError) return error;
    throw error;
  }
}

function mixedSubject(
  subject: Subject | SubmissionError,
  beside: Bundle | null,
  confined: boolean,
): Subject | SubmissionError {
  if (beside === null || subject instanceof SubmissionError) return subject;
  const other = subjectOf(beside, confined);
  return other instanceof SubmissionError ? other : mixed(subject, other);
}

/** A job that plays one scenario with one seed. */
type SeedJob = Exclude<RunJob, SearchJob | ReplayJob>;

function judgedIn({ labs, specification }: WorkerContext, job: SeedJob): JudgedScenario {
  return judgedById(labs, job.scenario, specification);
}

function playOne(context: WorkerContext, job: SeedJob, calling: Calling): RunResult {
  const { seed } = job;
  const { subject } = context;
  if (subject instanceof SubmissionError)
    return resultWithoutRun(job, subject.verdict, subject.message);
  const record = job.kind !== 'play' || job.checkDeterminism;
  return play({ ...judgedIn(context, job), seed, subject, record, calling });
}

function playJob(context: WorkerContext, job: SeedJob, calling: Calling): JobReport {
  const result = playOne(context, job, calling);
  const { subject } = context;
  if (subject instanceof SubmissionError) return { kind: 'played', result };
  return { kind: 'played', result: checkDeterminism(result, subject, { calling }) };
}

function searchJob(context: WorkerContext, job: SearchJob, signals: Signals): SearchReport {
  const { subject } = context;
  if (subject instanceof SubmissionError) {
    return searchReportOf(resultWithoutRun(job, subject.verdict, subject.message));
  }
  if (context.searching?.part !== job.part) {
    context.searching = new Searching(job, { ...context, subject }, signals);
  }
  return context.searching.do(job, signals);
}

/** Records a run. The pieces of its trace are made when the grader asks for them. */
function recordJob(context: WorkerContext, job: SeedJob, calling: Calling): StreamedRun {
  const result = playOne(context, job, calling);
  const { recording } = result;
  const { run, events = [] } = recording ?? {};
  context.pieces = piecesOf(run === undefined ? [] : toLines(run, events, result));
  return { kind: 'recorded', result: { ...result, recording: null } };
}

/** Plays a run without judging it, and compares it with the specification. */
function explainJob(
  { labs, subject, specification }: WorkerContext,
  job: SeedJob,
  { calling, alive }: Watch,
): JobReport {
  if (subject instanceof SubmissionError) {
    return reportOf(job, resultWithoutRun(job, subject.verdict, subject.message));
  }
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

function replayJob({ subject }: WorkerContext, job: ReplayJob, calling: Calling): JobReport {
  if (subject instanceof SubmissionError) {
    return reportOf(job, resultWithoutRun(job, subject.verdict, subject.message));
  }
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

/** Joins the lines, and splits the text into pieces of at most `PIECE_MAX` characters. */
function* piecesOf(lines: Iterable<string>): Generator<string> {
  let text = '';
  for (const line of lines) {
    text += `${line}\n`;
    for (; text.length >= PIECE_MAX; text = text.slice(PIECE_MAX)) yield text.slice(0, PIECE_MAX);
  }
  if (text !== '') yield text;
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
  context: WorkerContext,
  job: Extract<RunJob, { kind: 'describe' }>,
  { calling, alive }: Watch,
): RunDescription {
  const result = playOne(context, job, calling);
  const { recording } = result;
  const events = recording?.events ?? [];
  const hasTrace = recording !== null && events.length <= job.traceUpTo;
  const { subject, specification } = context;
  const { scenario, ...rules } = judgedIn(context, job);
  const { steps, code, shorter } =
    subject instanceof SubmissionError
      ? { steps: [], code: [], shorter: null }
      : describeFailedRun(result, { ...rules, subject }, { alive });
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
