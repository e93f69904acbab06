/** Plays labs on a student's Raft, and prints the results on one screen. */
import { setImmediate } from 'node:timers/promises';
import { firstStepFor, type HandoutStep, isNamed } from '../../../labs/steps.ts';
import { explained } from '../../conformance/explained.ts';
import { brokenRule } from '../../conformance/unspecified.ts';
import {
  type DescribedFailure,
  describeFailure,
  type LoadedSubmission,
  playScenario,
} from '../../grade/local/in-process.ts';
import {
  nameFor,
  playSavedSchedules,
  type SavedRuns,
  saveSchedule,
} from '../../grade/local/saved-schedules.ts';
import type { FailureDetails } from '../../report/failure-text.ts';
import { type DistinctFailure, distinct, failuresOf } from '../../report/failures.ts';
import { passedText, pointsText, screenLines } from '../../report/lab-screen.ts';
import { shellWord } from '../../report/replay-hint.ts';
import { plainly } from '../../report/terminal.ts';
import { counted } from '../../report/words.ts';
import type { Lab } from '../../run/lab.ts';
import { gradeLab, type ScenarioGrade, skipIfBasisFailed } from '../../run/points.ts';
import { traceText } from '../../trace/file.ts';
import { openInBrowser, withPicture } from '../common/picture.ts';
import { paint, print } from '../common/terminal.ts';
import { handoutOf } from '../places.ts';

/** The number of lines that a terminal shows at once. */
const LINES_MAX = 50;
/** The number of lines for the heading, earlier labs and `--watch`. */
const LINES_AROUND = 5;

export interface LabRun {
  readonly labs: readonly Lab[];
  readonly submission: LoadedSubmission;
  /** True if the labs have all their scenarios and properties. Otherwise the points are unknown. */
  readonly isWhole: boolean;
  /** The rules that are not judged. */
  readonly past: readonly string[];
  /** Opens the picture of the failure that is shown in full. */
  readonly open?: true;
  /** The file that has changed since the last run. */
  readonly changed?: string;
  /** Ends the run early with an `AbortError`. */
  readonly signal: AbortSignal;
}

/** A lab with its results. */
interface PlayedLab {
  readonly lab: Lab;
  readonly grades: readonly ScenarioGrade[];
  readonly saved: SavedRuns;
  /** The passed scenarios and the points in a sentence. */
  readonly result: string;
}

const NOTHING_SAVED: SavedRuns = { passed: 0, failed: [], problems: [] };

/**
 * Plays labs, and prints the results. Only the first lab that fails is shown in full.
 *
 * @returns Whether all scenarios and all saved schedules passed.
 */
export async function playLabs(run: LabRun): Promise<boolean> {
  const { labs, submission, isWhole } = run;
  print([headingOf(run)]);
  // The properties of the last lab include those of the others.
  const last = labs.at(-1);
  let saved = last === undefined ? NOTHING_SAVED : await playSavedSchedules(submission, last);
  const before: ScenarioGrade[] = [];
  let hasFailed = false;
  for (const lab of labs) {
    const grades = await playAll(lab, run);
    const judged = grades.map((grade, at) =>
      skipIfBasisFailed(grade, lab.basis, [...before, ...grades.slice(0, at)]),
    );
    before.push(...grades);
    const name = labs.length === 1 ? '' : `${lab.id}: `;
    const result = `${name}${isWhole ? pointsText(gradeLab(lab, judged)) : passedText(grades)}`;
    const fails = saved.failed.length > 0 || grades.some(({ verdict }) => verdict !== 'passed');
    const isBrief = hasFailed || (labs.length > 1 && !fails);
    print(isBrief ? [result] : await screenOf({ lab, grades, saved, result }, run));
    hasFailed ||= fails;
    saved = NOTHING_SAVED;
  }
  return !hasFailed;
}

/** `Lab 2B Log replication — skeleton, after a change to log.ts` */
function headingOf({ labs, submission, changed, past }: LabRun): string {
  const [lab, ...others] = labs;
  const title =
    others.length === 0
      ? `Lab ${lab?.id} ${lab?.title}`
      : `Labs ${labs.map(({ id }) => id).join(', ')}`;
  const after = changed === undefined ? '' : `, after a change to ${changed}`;
  const without = past.length === 0 ? '' : `, without the rule ${past.join(', ')}`;
  return `${paint('bold', `${title} — ${submission.folder}`)}${after}${without}`;
}

/** Plays all scenarios of a lab. A file change can abort the run between scenarios. */
export async function playAll(
  lab: Lab,
  { submission, signal }: Pick<LabRun, 'submission' | 'signal'>,
  seeds?: number,
): Promise<readonly ScenarioGrade[]> {
  const grades: ScenarioGrade[] = [];
  for (const scenario of lab.scenarios) {
    await setImmediate(undefined, { signal });
    grades.push(playScenario(lab, scenario, submission, seeds));
  }
  return grades;
}

async function screenOf(
  { lab, grades, saved, result }: PlayedLab,
  run: LabRun,
): Promise<readonly string[]> {
  const { labs, submission, isWhole } = run;
  const all = [...saved.failed.map(({ details }) => details.scenario), ...grades];
  const failed = grades.filter(({ verdict }) => verdict !== 'passed').map(({ id }) => id);
  const step = isWhole ? firstStepFor(lab, failed) : null;
  const failures = distinct(failuresOf(all));
  const first = mostUseful(failures, step);
  const described = first && describedOf(first, { lab, saved }, submission);
  // While other scenarios fail, the search finds the same bugs, and each save would add a file.
  const isNews = failed.length === 1 && saved.failed.length === 0;
  const kept = described !== undefined && isNews ? await keptLines(described, submission) : [];
  const screen = {
    saved: [...savedLines(saved), ...notJudgedLines(grades)],
    others: failures.filter((failure) => failure !== first),
    unwritten: all.filter(({ verdict }) => verdict === 'not written yet'),
    failure: first && described ? await detailsOf({ ...first, ...described }, lab, run) : null,
    next: [
      ...kept,
      ...pastLines(lab, first, run),
      ...(step === null ? [] : nextLines(lab, step, failed)),
    ],
    result: paint(failed.length === 0 ? 'green' : 'yellow', result),
    command: `npx raft-lab grade ${shellWord(submission.folder)} --lab ${lab.id}`,
  };
  // The report of a single scenario is never shortened.
  const most = grades.length === 1 ? Infinity : LINES_MAX - LINES_AROUND - labs.length;
  return screenLines(screen, most, paint);
}

/**
 * Picks the failure to show. If the first one is only "no progress", prefers one from the handout's next step, which
 * covers the code that the student is working on.
 */
function mostUseful(
  failures: readonly DistinctFailure[],
  step: HandoutStep | null,
): DistinctFailure | undefined {
  const [first] = failures;
  if (first?.result.verdict !== 'no progress' || step === null) return first;
  return failures.find(({ scenario }) => isNamed(step.text, scenario.id)) ?? first;
}

function describedOf(
  failure: DistinctFailure,
  { lab, saved }: Pick<PlayedLab, 'lab' | 'saved'>,
  submission: LoadedSubmission,
): DescribedFailure {
  const known = saved.failed.find(({ details }) => details.scenario === failure.scenario);
  return known ?? describeFailure(failure, lab, submission);
}

/** Saves the run that a search has found as a test, and says so. */
async function keptLines(
  { finding, details }: DescribedFailure,
  { folder }: LoadedSubmission,
): Promise<readonly string[]> {
  if (finding === undefined) return [];
  try {
    const file = await saveSchedule(folder, nameFor(details.run), finding);
    return [`The run is in ${file}. From now on, it is played first.`];
  } catch (error) {
    // Errors of the file system have a code. The folder may be read-only.
    if (!(error instanceof Error && 'code' in error)) throw error;
    return [`The run cannot be saved as a test: ${plainly(error.message)}`];
  }
}

async function detailsOf(
  failed: DistinctFailure & DescribedFailure,
  lab: Lab,
  { submission, past, open }: LabRun,
): Promise<FailureDetails> {
  const { scenario, result, others, shorter, whole } = failed;
  const broken = brokenRule(scenario, result);
  const explanation = explained(submission.specification(), shorter ?? whole, {
    broken,
    labs: [lab],
  });
  const { specification, ...told } = await withPicture(
    { ...failed.details, specification: explanation },
    {
      shortest: shorter === null ? null : traceText(shorter),
      whole: whole === null ? null : traceText(whole),
    },
  );
  if (open && told.picture !== undefined) await openInBrowser(told.picture);
  // One screen has no room for the explanation, so only the report of a single scenario has it.
  const isLong = lab.scenarios.length === 1 && specification !== undefined;
  const details = isLong ? { ...told, specification } : told;
  if (past.length === 0 || details.replay === null) return { ...details, others };
  // Other commands stop at the first broken rule.
  const command = `npx raft-lab lab ${lab.id} --test ${scenario.id} --past ${past.join(' ')}`;
  return { ...details, replay: `${command} --folder ${shellWord(submission.folder)}`, others };
}

/** `3 saved schedules passed.` */
function savedLines({ passed, failed, problems }: SavedRuns): readonly string[] {
  const all = passed + failed.length;
  const who = failed.length === 0 ? '' : `${passed} of `;
  return [
    ...(all === 0 ? [] : [`${who}${counted(all, 'saved schedule')} passed.`]),
    ...problems.map((problem) => paint('yellow', plainly(problem))),
  ];
}

/** `2A.40 was not judged, because …` */
function notJudgedLines(grades: readonly ScenarioGrade[]): readonly string[] {
  return grades.flatMap(({ id, verdict, failure }) =>
    verdict === 'not judged' ? [paint('yellow', `${id} was ${failure?.text ?? ''}`)] : [],
  );
}

/** A rule hides other failures if one scenario and at least this many others break it. */
const HIDING_SCENARIOS = 5;

/** Returns the command that shows the failures hidden by a rule that many scenarios break. */
function pastLines(
  { id, properties }: Lab,
  failure: DistinctFailure | undefined,
  { past }: LabRun,
): readonly string[] {
  const rule = failure?.result.rule?.id;
  const isHiding = failure !== undefined && failure.others.length >= HIDING_SCENARIOS;
  if (!isHiding || !properties.some((property) => property.id === rule)) return [];
  return [`To see what else fails: npx raft-lab lab ${id} --past ${[...past, rule].join(' ')}`];
}

function nextLines(lab: Lab, step: HandoutStep, failed: readonly string[]): readonly string[] {
  const scenario = failed.find((id) => isNamed(step.text, id));
  return [
    `Next step, ${step.number} of ${step.of} in ${handoutOf(lab.id)}:`,
    `  ${step.text}`,
    `  To read about ${scenario}: npx raft-lab hint ${scenario}`,
  ];
}
