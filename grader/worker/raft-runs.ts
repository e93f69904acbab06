/** The jobs that play and describe the runs of a Raft. The lab page loads only these; `raft-jobs.ts` adds the others. */

import type { Message } from '../../skeleton/contract/index.ts';
import { excusing, type Property, pastRules } from '../checkers/property.ts';
import { explained } from '../formal/conformance/explained.ts';
import { brokenRule } from '../formal/conformance/unspecified.ts';
import { descriptionOf, type JobOf, type RunDescription, TRACE_MAX } from '../grade/jobs.ts';
import { shortBlocks, shortLines } from '../grade/report-limits.ts';
import { upToDifference } from '../run/determinism.ts';
import { play, playOnce } from '../run/play.ts';
import { firstDivergence } from '../run/replay.ts';
import { indented } from '../run/report/blocks.ts';
import { linesOfRun } from '../run/report/console-lines.ts';
import { countSent } from '../run/report/sent-messages.ts';
import { writeIn } from '../run/report/writes.ts';
import { newestLab } from '../run/search/newest-lab.ts';
import type { Subject } from '../run/subject.ts';
import { type RunResult, resultWithoutRun } from '../run/verdict.ts';
import type { TraceEvent } from '../trace/event.ts';
import { toLines } from '../trace/file.ts';
import { RunHash } from '../trace/hash.ts';
import { type Recorded, readRecording } from '../trace/lines.ts';
import { overheard, quietly } from './console.ts';
import { describeEarlierViolations } from './describe/describe-earlier.ts';
import { describeFailedRun, describeMistake } from './describe/describe-run.ts';
import { inOwnLanguage } from './in-go.ts';
import type { JobHandler, JobSetting, JobSignals } from './job-handler.ts';
import { judgedIn, playJob, type RaftContext, runCache } from './play-job.ts';

/** Returns the handler for the jobs `play`, `describe`, `diagnose` and `locate`, which `grade/jobs.ts` defines. */
export function raftRuns(subject: Subject, { labs, specification }: JobSetting): JobHandler {
  const context = { subject, labs, specification };
  return inOwnLanguage({ raft: subject }, (job, { calling, alive }) => {
    switch (job.kind) {
      case 'play':
        return playJob(context, job, { calling, alive });
      case 'describe':
        return describeJob(context, job, { calling, alive });
      case 'diagnose': {
        const options = { broken: job.broken, labs, alive };
        const lines = explained(specification(), readRecording(job.trace), options);
        const explanation = shortLines(lines);
        return { ...descriptionOf(resultWithoutRun(job, 'passed', '')), explanation };
      }
      case 'locate':
        return locateJob(context, job, { calling, alive });
      default:
        throw new Error(`this worker has no job of the kind ${job.kind}`);
    }
  });
}

/** Plays a run again with a recording, and describes its failure. */
function describeJob(
  context: RaftContext,
  job: JobOf<'describe'>,
  { calling, alive }: JobSignals,
): RunDescription {
  const { subject, specification, labs } = context;
  const { seed, traceUpTo, isLocal = false } = job;
  const { scenario, ...rules } = judgedIn(context, job);
  const run = { ...rules, scenario, seed, subject, record: true, calling };
  const repeat = job.isFirstPlay ? playOnce : play;
  // The listener collects what the code prints at each event.
  const playWithOutput = (listener: Property): RunResult => {
    const cached = runCache.take(subject, job);
    if (!cached?.recording) return repeat({ ...run, properties: [listener, ...run.properties] });
    // The worker has cached this run from a search, which discarded the output. So the servers only repeat its steps.
    // `firstDivergence` does that, and tells the listener of each event. Its result is not needed.
    const event = listener.watch(cached.recording.run);
    firstDivergence(cached.recording, subject.forRun?.() ?? subject, { calling, event });
    return cached;
  };
  const [played, outputs] = isLocal ? overheard(playWithOutput) : [repeat(run), null];
  const printed = played.recording === null ? undefined : outputs?.get(played.recording.run);
  const output = printed ?? new Map();

  // A nondeterministic run can seem to pass. It is then cut after the first step that differs the second time.
  const result = upToDifference(played, subject, { calling });
  if (isLocal && result.verdict === 'passed') {
    const events = result.recording?.events ?? [];
    const steps = shortBlocks(indented(linesOfRun(events, output)));
    const sent = { ...countSent(messagesIn(events)), writes: countWrites(events) };
    return { ...descriptionOf({ ...result, recording: null }), steps, sent };
  }

  const whole = result.recording && { ...result.recording, ended: result };
  const { shorter, schedule, ...described } = describeFailedRun(
    result,
    { ...rules, subject, calling: alive },
    { output, alive, specification, labs },
  );
  const earlier = describeEarlierViolations(result, {
    play: (excused) => play({ ...run, excuse: excusing(excused) }),
    describe(violation, excused) {
      const properties = pastRules(rules.properties, excused);
      const judged = { ...rules, properties, subject, calling: alive };
      const parts = describeFailedRun(violation, judged, { alive, specification, labs });
      return { ...parts, text: parts.shorter?.ended?.text ?? violation.text };
    },
  });
  const broken = brokenRule(scenario, result);
  // A student who waits gets the comparison with the specification later, from a job `diagnose`.
  const wantsExplanation = !isLocal && traceUpTo !== 0;
  const explanation = wantsExplanation
    ? explained(specification(), shorter ?? whole, { broken, labs, alive })
    : [];
  return {
    kind: 'described',
    // The report shows one run, so the verdict text must come from that run.
    result: { ...result, text: shorter?.ended?.text ?? result.text, recording: null },
    ...described,
    ...earlier,
    explanation: shortLines(explanation),
    shortTrace: shorter && shortTraceOf(shorter, alive),
    trace: whole !== null && whole.events.length <= traceUpTo ? shortTraceOf(whole, alive) : null,
    hash: isLocal ? '' : hashOf(whole?.events ?? [], alive),
    // If a search has found the failure, the student can save its schedule as a test.
    ...(isLocal && whole?.schedule && schedule && { finding: schedule }),
  };
}

/** Finds the lines behind the failure of a run that the user has played. The run is not shortened. */
function locateJob(
  { subject, specification, labs }: RaftContext,
  job: JobOf<'locate'>,
  { calling, alive }: JobSignals,
): RunDescription {
  // Such a run belongs to no scenario. The lab keeps the specification from demanding writes to the disk before lab 2C.
  const lab = quietly(() => newestLab(labs, { subject, calling }));
  const options = { specification, labs, lab, alive };
  const { code, focus } = describeMistake(readRecording(job.trace), subject, options);
  return { ...descriptionOf(resultWithoutRun(job, 'passed', '')), code, focus };
}

/** The messages that the submission's servers have sent. In lab 2H, a write to the disk is none. */
function messagesIn(events: readonly TraceEvent[]): readonly Message[] {
  return events
    .flatMap((event) => (event.kind === 'step' ? event.effects : []))
    .flatMap((effect) => (effect.type === 'send' ? effect.message : []))
    .filter((message) => writeIn(message) === null);
}

function countWrites(events: readonly TraceEvent[]): number {
  const effects = events.flatMap((event) => (event.kind === 'step' ? event.effects : []));
  return effects.filter(({ type }) => type === 'persist').length;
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
export function shortTraceOf({ run, events, ended }: Recorded, alive: () => void): string | null {
  const lines: string[] = [];
  // Each line adds a line break, but the joined text has none after the last line.
  let length = -1;
  for (const line of toLines(run, events, ended)) {
    alive();
    length += line.length + 1;
    if (length > TRACE_MAX) return null;
    lines.push(line);
  }
  return lines.join('\n');
}
