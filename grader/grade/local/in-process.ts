/** Plays scenarios in this process, one after another, so that a student can attach a debugger. */
import { judged } from '../../conformance/judged-scenario.ts';
import type { OpenSpecification } from '../../conformance/spec-query.ts';
import type { FailureDetails } from '../../report/failure-text.ts';
import type { Failure } from '../../report/failures.ts';
import { replayHint } from '../../report/replay-hint.ts';
import { checkDeterminism } from '../../run/determinism.ts';
import type { Lab } from '../../run/lab.ts';
import { play } from '../../run/play.ts';
import { gradeScenario, type ScenarioGrade } from '../../run/points.ts';
import type { Scenario } from '../../run/scenario.ts';
import type { Schedule } from '../../run/schedule.ts';
import type { Subject } from '../../run/subject.ts';
import type { Bundle } from '../../sandbox/bundle.ts';
import { load } from '../../sandbox/load.ts';
import type { Recorded } from '../../trace/lines.ts';
import { overheard, quietly } from '../worker/console.ts';
import { describeFailedRun } from '../worker/describe-run.ts';

export interface LoadedSubmission {
  readonly folder: string;
  readonly subject: Subject;
  readonly specification: OpenSpecification;
}

/** Loads a folder that is already bundled, see `load-submission.ts`. */
export function loadBundle(
  folder: string,
  bundled: Bundle,
  specification: OpenSpecification,
  confined = false,
): LoadedSubmission {
  return {
    folder,
    subject: quietly(() => load(bundled, { confined, copied: true })),
    specification,
  };
}

interface ScenarioPlayer extends Omit<LoadedSubmission, 'folder'> {
  /** Repeats the steps of the first run, as a grading does. */
  readonly checksDeterminism?: boolean;
}

/** Plays a scenario and discards the submission's output. By default, it plays all seeds of the scenario. */
export function playScenario(
  lab: Lab,
  scenario: Scenario,
  { subject, specification, checksDeterminism = false }: ScenarioPlayer,
  seeds = scenario.seeds,
): ScenarioGrade {
  const run = { ...judged(lab, scenario, specification), subject };
  const results = quietly(() =>
    Array.from({ length: seeds }, (_, at) =>
      checkDeterminism(
        play({ ...run, seed: at + 1, record: checksDeterminism && at === 0 }),
        subject,
      ),
    ),
  );
  return gradeScenario(scenario, results);
}

/** A failure with everything that its report shows. */
export interface DescribedFailure {
  readonly details: FailureDetails;
  /** The shortest run that fails in the same way, if there is one. */
  readonly shorter: Recorded | null;
  /** The original run; `null` for a saved schedule. */
  readonly whole: Recorded | null;
  /** The schedule of the shortest run, if a search found the failure. */
  readonly finding?: Schedule | undefined;
}

/** Plays the failed run of a scenario again, and describes it. */
export function describeFailure(
  { scenario: grade, result: run }: Failure,
  lab: Lab,
  { folder, subject, specification }: LoadedSubmission,
): DescribedFailure {
  const found = lab.scenarios.find(({ id }) => id === grade.id);
  if (found === undefined) throw new Error(`lab ${lab.id} has no scenario ${grade.id}`);
  const { seed } = run;
  const { scenario, ...rules } = judged(lab, found, specification);
  const [result, output] = overheard((listener) =>
    play({
      ...rules,
      scenario,
      seed,
      subject,
      properties: [listener, ...rules.properties],
      record: true,
    }),
  );
  const { steps, code, shorter, schedule } = describeFailedRun(
    result,
    { ...rules, subject },
    { output },
  );
  const replay = replayHint(folder, run);
  // The report shows one run, so the verdict text must come from that run.
  const shown = { ...run, text: shorter?.ended?.text ?? run.text };
  const details = { scenario: grade, run: shown, code, steps, about: scenario.story, replay };
  const { recording } = result;
  const whole = recording === null ? null : { ...recording, ended: result };
  return { details, shorter, whole, finding: recording?.schedule && schedule };
}
