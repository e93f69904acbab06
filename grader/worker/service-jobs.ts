/** The jobs of a worker that plays a service and its clients. */
import { excusing } from '../checkers/property.ts';
import { type ReplayedRun, shortLines } from '../grade/jobs.ts';
import { resultWithoutRun } from '../run/verdict.ts';
import { describeNodeCall } from '../service/report/node-call.ts';
import type { ServiceScenario } from '../service/scenario.ts';
import type { ServiceSubject } from '../service/subject.ts';
import { readServiceRecording, serviceRunHash, serviceTraceLines } from '../service/trace/lines.ts';
import { type PlayedService, playWithFallback, replayWithFallback } from './compat.ts';
import { type AnyService, describeService } from './describe/describe-service.ts';
import { inOwnLanguage } from './in-go.ts';
import type { JobHandler, JobSetting, JobSignals } from './job-handler.ts';
import { KeptRuns } from './kept-runs.ts';
import { checkedResult, plainResult, playServiceRun, serviceScenarioIn } from './play-service.ts';
import { nowText } from './reproduce/replay-run.ts';

const keptRuns = new KeptRuns<PlayedService<AnyService>>();

export function serviceJobs(subject: AnyService, { labs, raft }: JobSetting): JobHandler {
  return inOwnLanguage({ raft, service: subject }, (job, { calling, alive, keepTrace }) => {
    if (job.kind === 'replay') {
      const result = resultWithoutRun(job, 'passed', '');
      return { kind: 'replayed', result, ...replayed(job.trace, subject, calling) };
    }
    const whole = serviceScenarioIn(labs, job.scenario);
    const skipsSearch = 'skipsSearch' in job && job.skipsSearch;
    const scenario = skipsSearch ? withoutSearch(whole) : whole;
    const isBasic = labs.some(({ basis }) => basis.includes(scenario.id));
    const choice = { scenario, isBasic, seed: job.seed, subject, raft, calling };
    switch (job.kind) {
      case 'play': {
        if (!job.keepsRun)
          return { kind: 'played', result: playServiceRun(choice, job.checkDeterminism) };
        const played = playWithFallback({ ...choice, record: true });
        const result = checkedResult(played, calling);
        keptRuns.keep(subject, result, played);
        return { kind: 'played', result };
      }
      case 'describe':
        return describeService(choice, { ...job, kept: keptRuns.take(subject, job), alive });
      case 'record': {
        const excuse = job.excused && excusing(job.excused);
        const { played } = playWithFallback({ ...choice, record: true, excuse });
        if (played.trace !== null) keepTrace(serviceTraceLines(played.trace));
        return { kind: 'recorded', result: plainResult(played) };
      }
      default:
        throw new Error(`a service has no job of the kind ${job.kind}`);
    }
  });
}

function withoutSearch(scenario: ServiceScenario): ServiceScenario {
  const { search: _, ...script } = scenario.script;
  return { ...scenario, script };
}

function replayed(
  trace: string,
  subject: ServiceSubject,
  calling: JobSignals['calling'],
): ReplayedRun {
  const recording = readServiceRecording(trace);
  const { events } = recording;
  const { divergence, notes } = replayWithFallback(recording, subject, calling);
  if (divergence === null) {
    const line = `All ${events.length} events are the same. Hash: ${serviceRunHash(events)}`;
    return { isSame: true, lines: [line, ...notes] };
  }
  const { event, seen } = divergence;
  const recorded = describeNodeCall(events, event.n).map((line) => `  ${line}`);
  const lines = [`Event ${event.n} differs. Recorded:`, ...recorded, `Now: ${nowText(seen)}`];
  return { isSame: false, lines: shortLines([...lines, ...notes]) };
}
