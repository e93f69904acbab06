/** The jobs of a round for lab 3. The lab page loads this module only when such a lab is opened. */
import { allLabs } from '../../labs/optional.ts';
import { asDescribed } from '../grade/jobs.ts';
import { quietly } from '../grade/worker/console.ts';
import { describeService } from '../grade/worker/describe-service.ts';
import {
  playServiceRun,
  type ServiceRunChoice,
  serviceScenarioIn,
} from '../grade/worker/play-service.ts';
import { replayHint } from '../report/replay-hint.ts';
import { gradeScenario, type ScenarioGrade } from '../run/points.ts';
import type { Subject } from '../run/subject.ts';
import type { Bundle } from '../sandbox/bundle.ts';
import { type LoadedService, loadService } from '../sandbox/load-service.ts';
import { playService } from '../service/play.ts';
import type { ServiceScenario } from '../service/scenario.ts';
import { serviceRunHash } from '../service/trace/lines.ts';
import { PICTURED_EVENTS } from '../viewer/recorder/flight.ts';
import type { JobHost, LabJob, LabJobs } from './jobs.ts';

export interface ServiceSubmission {
  readonly folder: string;
  readonly subject: LoadedService;
  /** The student's Raft, in place of the ideal log. */
  readonly raft?: Subject | undefined;
}

/**
 * Loads a bundle of `kv.ts` into this process, where it behaves as in a grading.
 *
 * @throws SubmissionError if the code cannot be loaded.
 */
export function loadLabService(bundle: Bundle): LoadedService {
  return quietly(() => loadService(bundle, { copied: true }));
}

/** Plays all seeds of a scenario, and discards the submission's output. */
export function playServiceScenario(
  scenario: ServiceScenario,
  code: Pick<ServiceRunChoice, 'subject' | 'raft'>,
  checksDeterminism = false,
): ScenarioGrade {
  const results = quietly(() =>
    Array.from({ length: scenario.seeds }, (_, at) =>
      playServiceRun({ ...code, scenario, seed: at + 1 }, checksDeterminism && at === 0),
    ),
  );
  return gradeScenario(scenario, results);
}

const HANDLERS: {
  [Kind in keyof LabJobs]: (
    input: LabJobs[Kind][0],
    submission: ServiceSubmission,
    host: JobHost,
  ) => LabJobs[Kind][1];
} = {
  play({ scenario: id, isBrief }, submission, { checksDeterminism }) {
    const scenario = serviceScenarioIn(allLabs, id);
    const { search: _, ...script } = scenario.script;
    const played = isBrief ? { ...scenario, script, seeds: 1 } : scenario;
    return playServiceScenario(played, submission, checksDeterminism);
  },
  hash({ scenario: id, seed }, submission) {
    const scenario = serviceScenarioIn(allLabs, id);
    const { trace } = quietly(() => playService({ ...submission, scenario, seed, record: true }));
    return serviceRunHash(trace?.events ?? []);
  },
  describe({ scenario: grade, result }, submission, { alive = () => {} }) {
    const scenario = serviceScenarioIn(allLabs, grade.id);
    const choice = { ...submission, scenario, seed: result.seed };
    const described = describeService(choice, { traceUpTo: PICTURED_EVENTS, alive });
    const { steps, code, shortTrace, trace } = described;
    const [run, replay] = [asDescribed(result, described), replayHint(submission.folder, result)];
    return {
      details: { scenario: grade, run, code, steps, about: scenario.story, replay },
      traces: { shortest: shortTrace, whole: trace },
    };
  },
  // Saved schedules are runs of a Raft, and the specification does not judge the steps of a service.
  playSaved: () => ({ passed: 0, failed: [], problems: [] }),
  explain: () => [],
};

export function doServiceJob<Kind extends keyof LabJobs>(
  { kind, input }: Pick<LabJob<Kind>, 'kind' | 'input'>,
  submission: ServiceSubmission,
  host: JobHost = {},
): LabJobs[Kind][1] {
  return HANDLERS[kind](input, submission, host);
}
