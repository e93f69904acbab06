/**
 * Describes each scenario as a test of a course platform, with a status, a score and a report. All formats are written
 * from these tests, so they contain the same facts.
 *
 * Code that does not compile or load fails every scenario in the same way. Platforms show such a "loading error" once,
 * apart from the tests, so this file also finds those errors.
 */

import { goHandler } from '../../run/in-language.ts';
import { earnedBy, keepsPoints, type LabGrade, type ScenarioGrade } from '../../run/points.ts';
import {
  type FailureDetails,
  failureText,
  hasNoEvents,
  isUnloaded,
  seedsText,
} from '../../run/report/failure-text.ts';
import { isUnwrittenSum, lossLines } from '../../run/report/losses.ts';
import { gradeCommand, replayHint } from '../../run/report/replay-hint.ts';
import { isNotPlayed, type RunVerdict } from '../../run/verdict.ts';
import type { Audience } from './audience.ts';
import type { Results } from './results.ts';
import { withoutEscapes } from './text.ts';

/** Everything that a format needs besides the results. Formats read no clock and no environment. */
export interface FormatContext {
  /** The submission's folder, as replay commands and SARIF show it. */
  readonly folder: string;
  /** The main file of the Raft in that folder, if it is known. */
  readonly raftFile?: string;
  /** The main file of the service; `kv.ts` by default. */
  readonly serviceFile?: string;
  /** The time of writing, in ISO 8601 and UTC. */
  readonly now: string;
  /** The environment variables in which a platform names the student. */
  readonly environment: Readonly<Record<string, string | undefined>>;
  /** The audience of the document. The results are already redacted for it. */
  readonly audience: Audience;
  /** Notes to the students, by the name of the submission. */
  readonly notes?: ReadonlyMap<string, string>;
  /** The student's earlier submissions, the oldest first, if the platform reports them. */
  readonly earlier?: readonly EarlierSubmission[];
  /** A test shows a report only if the redacted results still have its run. */
  readonly reports?: readonly RunReport[];
  /** Set by an autograder on Gradescope. Without it, the score is the points of the labs. */
  readonly final?: FinalScore | undefined;
}

/** The points of the labs after the late penalty, scaled to those of the assignment. */
export interface FinalScore {
  readonly score: number;
  /** The score for one point of a lab. */
  readonly factor: number;
  /** The steps from the points of the labs to the score, for the student. */
  readonly lines: readonly string[];
  /** The due date of each member on the platform, by email address. */
  readonly dues: Readonly<Record<string, string>>;
}

/** The code and the events of a failed run. */
export type RunReport = Omit<FailureDetails, 'scenario' | 'replay'>;

export interface EarlierSubmission {
  /** The time of submission, as the platform writes it. */
  readonly when: string;
  readonly score: number;
}

/** A scenario is "not judged" if a basic scenario that it builds on has failed. Formats show it as skipped. */
export type TestStatus = 'passed' | 'failed' | 'not judged';

/** One scenario as a test of a course platform. Its texts have no terminal escapes. */
export interface TestResult {
  readonly lab: LabGrade;
  readonly scenario: ScenarioGrade;
  readonly status: TestStatus;
  /** The run to show: the first that broke a rule, otherwise the first that failed. */
  readonly run: RunVerdict | null;
  /** The command that repeats the run; `null` if there is none to offer. */
  readonly replay: string | null;
  /** One sentence that explains why points were lost; empty if none were. */
  readonly reason: string;
  /** The full report; empty if no points were lost. */
  readonly text: string;
  /** True if `text` has a {@link RunReport}. */
  readonly hasReport: boolean;
}

/** All scenarios of all labs, in order. */
export function testResults(results: Results, context: FormatContext): TestResult[] {
  return results.labs.flatMap((lab) => testResultsOfLab(lab, context));
}

export function testResultsOfLab(lab: LabGrade, context: FormatContext): TestResult[] {
  const { folder, audience, reports = [] } = context;
  return lab.scenarios.map((scenario) => {
    const status = statusOf(scenario);
    const run = scenario.violation ?? scenario.ownFailure ?? scenario.failure;
    const runInLanguage = withHandlerInLanguage(run, context);
    // Students do not have the file of a private scenario.
    const canPlay = audience === 'staff' || !scenario.isPrivate;
    const replay =
      run !== null && hasReplay(run) && canPlay ? withoutEscapes(replayOf(folder, run)) : null;
    const report = reports.find(
      (one) => one.run.scenario === scenario.id && one.run.seed === run?.seed,
    );
    const lines = describeResult(scenario, report?.run ?? runInLanguage, replay, report);
    // One report can stand for several scenarios that fail alike. It lists them in `others`.
    const similar = reports.find(({ others }) => others?.includes(scenario.id))?.run.scenario;
    if (report && run && replay && !hasNoEvents(run))
      lines.push('Add --open to see a picture of the run in your browser.');
    if (!report && similar && replay) lines.push(`${similar} has the report of a similar failure.`);
    return {
      lab,
      scenario,
      status,
      run,
      replay,
      reason: withoutEscapes(reasonOf(scenario, run)),
      text: withoutEscapes(lines.join('\n')).trim(),
      hasReport: report !== undefined,
    };
  });
}

/** Spells the handler of a run as Go does, if the code is in Go. */
function withHandlerInLanguage(
  run: RunVerdict | null,
  { raftFile, serviceFile }: FormatContext,
): RunVerdict | null {
  if (!run?.handler) return run;
  // The handlers of a service have a dot in their names.
  const file = run.handler.includes('.') ? serviceFile : raftFile;
  return file?.endsWith('.go') ? { ...run, handler: goHandler(run.handler) } : run;
}

/** The points of a lab and its losses; empty if it has all points. */
export function lossReport(lab: LabGrade): string[] {
  const heading = `Lab ${lab.id}: ${lab.earned} of ${lab.points} points`;
  return lab.earned < lab.points ? [heading, ...lossLines(lab)] : [];
}

/**
 * Returns an extra test for each lab that has lost points. Its score is 0 or negative: it subtracts what the cap and
 * the deduction have cost. So the scores of all tests add up to the grade.
 */
export function lossTests(
  labs: readonly LabGrade[],
): { lab: LabGrade; name: string; score: number; text: string }[] {
  return labs.flatMap((lab) => {
    const score = Math.round(10 * (lab.earned - earnedBy(lab.scenarios))) / 10;
    const text = lossReport(lab).join('\n');
    return text === '' ? [] : { lab, name: `Lab ${lab.id}`, score, text };
  });
}

/** `2A.1 initial-election`: the name of a scenario, the same in every format. */
export function titleOf({ scenario }: TestResult): string {
  return `${scenario.id} ${scenario.name}`;
}

/** Returns more facts about a test, for formats that accept arbitrary data. */
export function dataOf({ scenario, run, replay }: TestResult) {
  return {
    points: scenario.points,
    score: scenario.earned,
    seed: run?.seed ?? null,
    replay,
    rule: run?.rule?.id ?? null,
    paper: run?.rule?.paper ?? null,
  };
}

/**
 * The error that kept every run from starting, such as a syntax error; `null` when there is none.
 *
 * Some platforms show it in a special place, and do not count the submission as an attempt.
 */
export function unplayable(results: Pick<Results, 'labs'>): string | null {
  const all = results.labs.flatMap(({ scenarios }) => scenarios);
  if (all.some(({ passed }) => passed > 0)) return null;
  const failures = all.map(({ failure }) => failure);
  const [first] = failures;
  if (first === undefined || first === null || !isUnloaded(first)) return null;
  // Every scenario must have this same error, or must have been skipped because of it.
  const same = failures.every((failure) => {
    if (failure === null || !hasNoEvents(failure)) return false;
    return failure.verdict === 'not judged' || isNotPlayed(failure) || failure.text === first.text;
  });
  return same ? withoutEscapes(first.text) : null;
}

/**
 * Returns the labs whose code does not load, if other labs do. That can happen because labs judge different files, such
 * as a Raft and a TLA+ module.
 */
export function unplayableLabs(
  results: Results,
): readonly (readonly [lab: string, error: string])[] {
  if (unplayable(results) !== null) return [];
  return results.labs.flatMap((lab) => {
    const error = unplayable({ labs: [lab] });
    return error === null ? [] : [[lab.id, error] as const];
  });
}

/**
 * Returns the loading error of a lab, or `null`. In a TLA+ module, the error can be in one definition, while the other
 * exercises still run. It reveals nothing about hidden tests, so every audience sees it.
 */
export function loadingErrorOf(lab: LabGrade): RunVerdict | null {
  const unloaded = lab.scenarios.flatMap(({ failure }) => failure ?? []).filter(isUnloaded);
  const stopsWholeLab = unplayable({ labs: [lab] }) !== null;
  // Otherwise only an error that names its file counts, as an error in one definition of a module does.
  return unloaded.find(({ file }) => stopsWholeLab || file !== undefined) ?? null;
}

/** A sentence for each different {@link loadingErrorOf} of a submission. */
export function loadingErrorTexts(results: Results): readonly string[] {
  const whole = unplayable(results);
  if (whole !== null) return [`This submission cannot be graded: ${whole}`];
  const labsByText = new Map<string, readonly string[]>();
  for (const lab of results.labs) {
    const error = loadingErrorOf(lab);
    if (error === null) continue;
    const effect = unplayable({ labs: [lab] }) === null ? 'has an error' : 'cannot be graded';
    const text = `${effect}: ${withoutEscapes(error.text)}`;
    labsByText.set(text, [...(labsByText.get(text) ?? []), lab.id]);
  }
  return [...labsByText].map(
    ([text, ids]) => `${ids.length === 1 ? 'Lab' : 'Labs'} ${ids.join(', ')} ${text}`,
  );
}

/** True if a command can repeat the run. False if no run has started, so that a replay would show nothing. */
export function hasReplay(run: RunVerdict): boolean {
  if (isNotPlayed(run)) return false;
  const isMissing = run.verdict === 'not written yet' && hasNoEvents(run);
  return run.verdict !== 'not judged' && !isMissing && !isUnloaded(run) && !isOfModule(run);
}

/** A sentence for the top of a document if the grading was interrupted; otherwise empty. */
export function interruptionText({ labs }: Results): string {
  const isInterrupted = labs.some(({ scenarios }) => scenarios.some(isUnplayed));
  return isInterrupted
    ? 'The grading did not finish. Scenarios that were not run have no points.'
    : '';
}

/** True if the grading was interrupted before this scenario. */
export function isUnplayed({ failure }: ScenarioGrade): boolean {
  return failure?.unfinished === 'interrupted';
}

export function shownVerdict({ verdict, failure }: ScenarioGrade): string {
  return isNotPlayed(failure) ? 'not played' : verdict;
}

/**
 * Returns the command that repeats a run. A run without events has no trace to replay, so its command grades it again.
 * An example is a TLA+ module that is out of budget.
 */
function replayOf(folder: string, run: RunVerdict): string {
  return hasNoEvents(run) ? gradeCommand(folder, run) : replayHint(folder, run);
}

/**
 * True if the verdict is about a wrong TLA+ module. The sign is that it has no events: a Raft can be wrong only in an
 * event.
 */
function isOfModule(run: RunVerdict): boolean {
  return run.verdict === 'wrong' && hasNoEvents(run);
}

function statusOf(scenario: ScenarioGrade): TestStatus {
  // Platforms count a skipped test as no failure, so an interrupted grading would look like a success.
  if (isUnplayed(scenario)) return 'failed';
  const { verdict } = scenario;
  return verdict === 'passed' || verdict === 'not judged' ? verdict : 'failed';
}

function reasonOf(scenario: ScenarioGrade, run: RunVerdict | null): string {
  if (run === null) return scenario.verdict === 'passed' ? '' : hiddenText(scenario);
  if (run.verdict === 'not judged' || isNotPlayed(run)) return run.text;
  // A scenario that is not judged can also have failed by itself. Its reason then has both texts.
  if (scenario.ownFailure) return `${run.verdict}: ${run.text}; ${scenario.failure?.text}`;
  if (run.rule === null) return `${run.verdict}: ${run.text}`;
  return `${run.verdict}: ${run.rule.id} (${run.rule.paper}): ${run.text}`;
}

function describeResult(
  scenario: ScenarioGrade,
  run: RunVerdict | null,
  replay: string | null,
  report: RunReport | undefined,
): string[] {
  if (run === null) return scenario.verdict === 'passed' ? [] : [hiddenText(scenario)];
  const lines = failureText({ ...report, scenario, run, replay, others: [] });
  if (!isOfModule(run)) return lines;
  const [lab] = scenario.id.split('.');
  return [...lines, 'To see why:', `  npx raft-lab lab ${lab} --test ${scenario.id}`];
}

/** The text for a failed scenario whose runs `redact.ts` has removed for this audience. */
function hiddenText(scenario: ScenarioGrade): string {
  if (scenario.isPrivate) return 'Private scenarios stay hidden until the due date.';
  if (isUnwrittenSum(scenario))
    return `The tests need code that is not written yet. To see what is missing, run npx raft-lab lab ${scenario.id}`;
  // All counted runs can have passed, because the counts leave out the runs of private scenarios.
  if (scenario.passed === scenario.seeds) return 'The failed tests are hidden.';
  const kept = keepsPoints(scenario) ? ' They keep their points.' : '';
  return `${seedsText(scenario)} The failed tests are hidden.${kept}`;
}
