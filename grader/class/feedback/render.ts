/**
 * Makes all feedback on a submission from its stored reports and its present grade: after a grading, after a rescoring,
 * and for the gradebook. It runs no code of the submission.
 */

import { plainly } from '../../base/text/visible.ts';
import { AUDIENCES, type Audience } from '../../grade/formats/audience.ts';
import { redactFor } from '../../grade/formats/redact.ts';
import { hasReplay, loadingErrorTexts, unplayable } from '../../grade/formats/test-result.ts';
import { describedRun } from '../../grade/jobs.ts';
import type { Grade, LabGrade } from '../../run/points.ts';
import type { FailureDetails } from '../../run/report/failure-text.ts';
import { distinct, type Failure, failuresOf } from '../../run/report/failures.ts';
import { replayHint, shellWord } from '../../run/report/replay-hint.ts';
import {
  failureReport,
  labHeading,
  scenarioLine,
  totals,
  unpainted,
} from '../../run/report/terminal.ts';
import type { RunVerdict } from '../../run/verdict.ts';
import { failuresPage, WHERE_TO_REPLAY } from '../report/failures-page.tsx';
import { updateFinishedReport } from '../upgrade/reports.ts';
import type { StoredReports } from './stored-reports.ts';

/** The number of failures that a text describes. Students fix one at a time. */
export const FAILURES_SHOWN = 3;

export interface FeedbackFacts {
  readonly grade: Grade;
  readonly reports: StoredReports;
  /** The submission's folder in `submissions/`, such as `ada` or `ada/attempts/2`. */
  readonly folder: string;
}

/** Returns a text for each audience, by the name of its file. */
export function renderTexts(facts: FeedbackFacts): ReadonlyMap<string, string> {
  return new Map(AUDIENCES.map((audience) => [`${audience}.txt`, renderText(audience, facts)]));
}

/**
 * Returns a line for each scenario, the first failures, the notes and the points. If the Raft cannot run, gives the
 * reason instead of the scenarios.
 */
function renderText(audience: Audience, facts: FeedbackFacts): string {
  const grade = redactFor(audience, facts.grade);
  const canRun = unplayable(grade) === null;
  const tables = grade.labs.flatMap(({ id, title, scenarios }) => [
    ...labHeading(`Lab ${id} ${title}`, grade.submission, unpainted),
    ...scenarios.map((scenario) => scenarioLine(scenario, unpainted)),
    '',
  ]);
  const lines = [
    ...(canRun ? tables : []),
    ...loadingErrorTexts(grade).flatMap((text) => [plainly(text), '']),
    ...renderReports(audience, { ...facts, grade }).flatMap((text) => [text, '']),
    ...(audience === 'staff' && canRun ? seedLines(grade.labs) : []),
    ...noteLines(facts.reports),
    ...totals(grade, unpainted),
  ];
  return `${lines.join('\n')}\n`;
}

/**
 * Returns the reports on the worst failures. One that was never replayed has no steps, but still its sentence, its rule,
 * its story and its command.
 *
 * @param facts - The grade must be redacted for the audience.
 */
export function renderReports(audience: Audience, facts: FeedbackFacts): readonly string[] {
  // The error says everything about a lab whose file does not load.
  const loaded = facts.grade.labs.filter((lab) => unplayable({ labs: [lab] }) === null);
  const scenarios = loaded.flatMap((lab) => lab.scenarios);
  const finished = (facts.reports.finished ?? []).filter(
    (report) => report.audience === audience && scenarios.some(({ id }) => id === report.scenario),
  );
  const isExplained = (id: string): boolean => finished.some(({ scenario }) => scenario === id);
  const unexplained = distinct(failuresOf(scenarios))
    .filter(({ scenario, others }) => ![scenario.id, ...others].some(isExplained))
    .slice(0, Math.max(0, FAILURES_SHOWN - finished.length));
  return [
    ...finished.map(({ text, scenario }) => updateFinishedReport(text, scenario, facts.grade)),
    ...unexplained.map(({ others, ...failure }) =>
      failureReport({ ...detailsFor(audience, facts, failure), others }, unpainted).join('\n'),
    ),
  ];
}

export function noteLines({ notes }: StoredReports): string[] {
  return notes.map((note) => plainly(`Note: ${note}`));
}

/** Lists every failed scenario with its failed seeds, for the staff. The text above the list describes only a few. */
export function seedLines(labs: readonly LabGrade[]): string[] {
  const failures = failuresOf(labs.flatMap(({ scenarios }) => scenarios));
  if (failures.length === 0) return [];
  const lines = failures.map(({ scenario, result }) => {
    const what = result.rule?.id ?? result.verdict;
    return `  ${scenario.id.padEnd(6)} ${what.padEnd(30)} ${scenario.failedSeeds.join(' ')}`;
  });
  return [WHERE_TO_REPLAY, '', 'All failures with their seeds:', ...lines, ''];
}

/**
 * Returns the HTML page with all failures. It shows the steps of those that were replayed.
 *
 * @param files - The paths of the submission's files, with `/`. The page links to the recordings among them.
 */
export function renderFailuresPage(facts: FeedbackFacts, files: readonly string[]): string {
  const { grade } = facts;
  const problem = unplayable(grade);
  const failed = problem === null ? failuresOf(grade.labs.flatMap((lab) => lab.scenarios)) : [];
  // Failures that probably have the same cause all link to the recording of the first one.
  const recordings = new Map(
    distinct(failed)
      .filter(({ result }) => files.includes(traceName(result)))
      .flatMap(({ scenario: { id }, result, others }) => {
        const found = { scenario: id, trace: traceName(result), picture: pictureName(result) };
        return [id, ...others].map((scenarioId) => [scenarioId, found] as const);
      }),
  );
  const failures = failed.map((failure) => ({
    ...detailsFor('staff', facts, failure),
    recording: recordings.get(failure.scenario.id) ?? null,
  }));
  return failuresPage({ id: grade.submission, problem, labs: grade.labs, failures });
}

export function traceName({ scenario, seed }: RunVerdict): string {
  return `traces/${scenario}-seed-${seed}.jsonl.gz`;
}

export function pictureName({ scenario, seed }: RunVerdict): string {
  return `pictures/${scenario}-seed-${seed}.html`;
}

/** Returns a failure with its story and its command, and with its steps if it was replayed. */
export function detailsFor(
  audience: Audience,
  facts: FeedbackFacts,
  failure: Failure,
): FailureDetails {
  const { scenario, result } = failure;
  const { runs, scenarios } = facts.reports;
  const about = scenarios[scenario.id]?.story ?? '';
  const details = { scenario, run: result, about, replay: replayFor(audience, facts, failure) };
  const replayed = runs.find((run) => run.scenario === scenario.id && run.seed === result.seed);
  if (replayed === undefined) return details;
  return { ...details, ...describedRun(result, replayed) };
}

/**
 * Returns the command that replays a failed run, or `null` if this audience cannot replay it. Students replay a run on
 * their own code, and the staff on the stored code. Only the staff has the private scenarios.
 */
function replayFor(
  audience: Audience,
  { folder, reports: { scenarios, courseFile = '../course.yaml' } }: FeedbackFacts,
  { scenario, result }: Failure,
): string | null {
  if (!hasReplay(result) || scenarios[scenario.id]?.isExercise) return null;
  if (audience !== 'staff') return scenario.isPrivate ? null : replayHint('skeleton', result);
  const course = scenario.isPrivate ? ` --course ${shellWord(courseFile)}` : '';
  // The path is relative to the results folder, which can be renamed, moved or merged.
  return replayHint(`submissions/${folder}/code`, result) + course;
}
