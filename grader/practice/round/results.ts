/**
 * The results of a round: everything that is known about one version of the student's code. This file also has the
 * sentences about them that `raft-lab lab`, its watch screen and the lab page share.
 */

import { labs as allLabs } from '../../../labs/index.ts';
import { plainly } from '../../base/text/visible.ts';
import { counted } from '../../base/text/words.ts';
import { hasQuestions } from '../../grade/questions/sheet.ts';
import type { TracedFailure } from '../../grade/scenario-jobs.ts';
import { applyBasis } from '../../run/basis.ts';
import { hasFeature, isRaftLab, kindOf, type Lab, supports } from '../../run/lab.ts';
import { earnedBy, gradeLab, type LabGrade, type ScenarioGrade } from '../../run/points.ts';
import type { FailureDetails } from '../../run/report/failure-text.ts';
import { shellWord } from '../../run/report/replay-hint.ts';
import { type PathStep, pathOf } from './path.ts';

/** The maximum number of scenarios that a line names. */
const NAMES_MAX = 4;
/** A round may stop when an endless loop has ended this many scenarios. Each such run is slow, and shows nothing new. */
const LOOPS_MAX = 5;

/** The work of a round, which the user has chosen with the arguments of `raft-lab lab`. */
export interface LabChoice {
  readonly labs: readonly Lab[];
  /** The labs that are played briefly afterwards, to see whether a change has broken them. */
  readonly earlier: readonly Lab[];
  /** All labs of the course; the kit's by default. */
  readonly course?: readonly Lab[] | undefined;
  /** The folder that contains `raft.ts`. */
  readonly folder: string;
  /** True if the labs have all their scenarios and properties. Otherwise the points are unknown. */
  readonly isWhole: boolean;
  /** The rules that are not judged. */
  readonly past: readonly string[];
  /** Runs the service of lab 3 on the student's Raft, instead of the ideal log. */
  readonly onOwnRaft?: boolean;
  /** Collects what the code prints in the first scenario, if all scenarios pass. */
  readonly showsOutput?: boolean;
  /** True with `--watch`. */
  readonly isWatched?: boolean;
}

/** The options of `lab` that change how a run is played, each after a space. */
export function choiceOptions({ past, onOwnRaft }: LabChoice): string {
  return `${past.length === 0 ? '' : ` --past ${past.join(' ')}`}${onOwnRaft ? ' --raft own' : ''}`;
}

/**
 * Makes sure that a failure's command repeats its run. `replay` knows neither `--past` nor `--raft own`, so with these
 * options the command becomes one of `lab`.
 */
export function replayable(lab: Lab, failure: FailureDetails, choice: LabChoice): FailureDetails {
  const options = choiceOptions(choice);
  if (options === '' || kindOf(lab).form === 'module') return failure;
  const command = `npx raft-lab lab ${lab.id} --test ${failure.scenario.id}${options}`;
  return { ...failure, replay: `${command} --folder ${shellWord(choice.folder)}` };
}

/** The one thing to work on next. */
export interface NextThing extends Pick<PathStep, 'lab' | 'step'> {
  /** A scenario that did not pass, or a saved schedule. */
  readonly grade: ScenarioGrade;
  /** `null` if there is no run to look at, as with a stub. */
  readonly failure: FailureDetails | null;
  /** Says why it has replaced another report of this round. */
  readonly whyFirst?: string | undefined;
}

/** The results of the saved schedules: runs that a search once found, and that are now played as tests. */
export interface SavedResults {
  readonly passed: number;
  readonly failed: readonly TracedFailure[];
  /** A sentence for each file that cannot be played. */
  readonly problems: readonly string[];
}

export interface SeedProgress {
  readonly played: number;
  readonly runs: number;
}

export interface LabResults extends LabChoice {
  /** The file that has changed since the last round. */
  readonly changed: string | null;
  readonly isPlaying: boolean;
  /** The reason why the code cannot be loaded. */
  readonly problem: string | null;
  readonly typeErrors: readonly string[];
  /** The scenarios that have been played so far, also those of earlier labs. */
  readonly grades: ReadonlyMap<string, ScenarioGrade>;
  /** The scenarios that passed when they were last played before this round. */
  readonly passedBefore: ReadonlySet<string>;
  readonly saved: SavedResults;
  readonly next: NextThing | null;
  /** Says why the round has ended before all scenarios were played. */
  readonly stopped: string | null;
  /** Says where the run that a search has found is saved. */
  readonly kept: string | null;
  /** The lines for {@link LabChoice.showsOutput}: what the code has printed, and how much it has sent. */
  readonly printed: readonly string[];
  /** Says where the time went, if the student's code has taken most of it. */
  readonly slowCode: readonly string[];
  /** The runs after a lab has passed, see `more-seeds.ts`; `null` before they begin, and after one has failed. */
  readonly moreSeeds: SeedProgress | null;
  /** The seeds of those runs that have failed in this round or an earlier one, by scenario. */
  readonly failingSeeds: ReadonlyMap<string, readonly number[]>;
}

/** The results before anything is played. */
export function noResults(choice: LabChoice): LabResults {
  return {
    ...choice,
    changed: null,
    isPlaying: true,
    problem: null,
    typeErrors: [],
    grades: new Map(),
    passedBefore: new Set(),
    saved: { passed: 0, failed: [], problems: [] },
    next: null,
    stopped: null,
    kept: null,
    printed: [],
    slowCode: [],
    moreSeeds: null,
    failingSeeds: new Map(),
  };
}

/** The grades that are known among those of a lab or a step. */
export function gradesOf(
  { scenarios }: Pick<Lab, 'scenarios'>,
  { grades }: Pick<LabResults, 'grades'>,
): readonly ScenarioGrade[] {
  return scenarios.flatMap(({ id }) => grades.get(id) ?? []);
}

export function failedOf(
  part: Pick<Lab, 'scenarios'>,
  results: LabResults,
): readonly ScenarioGrade[] {
  return gradesOf(part, results).filter(({ verdict }) => verdict !== 'passed');
}

/**
 * The grades whose stubs a report names: those of the whole lab. In lab 2S, each exercise is a stub of its own, so only
 * those of the next step count.
 */
export function stubGradesOf(
  { lab, grade }: NextThing,
  results: LabResults,
): readonly ScenarioGrade[] {
  const steps = kindOf(lab).form === 'code' ? [] : pathOf(lab, results.isWhole);
  const step = steps.find(({ scenarios }) => scenarios.some(({ id }) => id === grade.id));
  return gradesOf(step ?? lab, results);
}

export function isPassed(part: Pick<Lab, 'scenarios'>, { grades }: LabResults): boolean {
  return part.scenarios.every(({ id }) => grades.get(id)?.verdict === 'passed');
}

/** The points of a lab, as `grade` gives them. */
export function labGradeOf(lab: Lab, results: LabResults): LabGrade {
  return gradeLab(lab, applyBasis(lab, gradesOf(lab, results)));
}

/** The labs of the course that come before these, and play the same code. */
export function labsBefore(labs: readonly Lab[], course = allLabs): readonly Lab[] {
  const first = labs.find((lab) => kindOf(lab).form === 'code');
  const place = course.findIndex(({ id }) => id === first?.id);
  const before = course.slice(0, Math.max(place, 0)).filter(({ file }) => file === first?.file);
  // Lab 2H does not build on labs 2F and 2G.
  return before.filter((lab) => !hasFeature(lab, 'steady') || !hasFeature(first ?? lab, 'disks'));
}

/** `2A: 37 of 38 passed; 2A.33 fails since your last change.` for each earlier lab that fails. */
export function brokenLabLines(results: LabResults): readonly string[] {
  return results.earlier.flatMap((lab) => {
    const failed = failedOf(lab, results).map(({ id }) => id);
    if (failed.length === 0) return [];
    const broken = failed.filter((id) => results.passedBefore.has(id));
    const named = broken.length > 0 ? broken : failed;
    const names = named.slice(0, NAMES_MAX).join(', ');
    const who = named.length > NAMES_MAX ? `${names} and others` : names;
    const verb = named.length === 1 ? 'fails' : 'fail';
    const since = broken.length > 0 ? ' since your last change' : '';
    const { length } = lab.scenarios;
    const passed = gradesOf(lab, results).length - failed.length;
    return [`${lab.id}: ${passed} of ${length} passed; ${who} ${verb}${since}.`];
  });
}

/** `2A, 2B: all scenarios still pass.` */
export function intactLabLines(results: LabResults): readonly string[] {
  const intact = results.earlier.filter((lab) => isPassed(lab, results));
  const names = intact.map(({ id }) => id).join(', ');
  return intact.length === 0 ? [] : [`${names}: all scenarios still pass.`];
}

/** `3 saved schedules passed.` */
export function savedLines({ saved: { passed, failed } }: LabResults): readonly string[] {
  const all = passed + failed.length;
  const who = failed.length === 0 ? '' : `${passed} of `;
  return all === 0 ? [] : [`${who}${counted(all, 'saved schedule')} passed.`];
}

/**
 * Writes the warnings: about a scenario that passed by luck, schedules that cannot be played, scenarios that could not
 * be judged or were stopped, and slow code.
 */
export function warningLines(results: LabResults): readonly string[] {
  const unjudged = [...results.grades.values()].filter(({ verdict }) => verdict === 'not judged');
  const run = results.next?.failure?.run;
  const own = results.labs.flatMap((lab) => gradesOf(lab, results));
  // A killed run is the last to become the next failure, although it may cost the most. So it gets a warning.
  const showsFinishedRun = run !== undefined && !run.unfinished;
  const killed = showsFinishedRun ? own.find(({ failure }) => failure?.unfinished) : undefined;
  const isExtraSeed =
    run !== undefined && results.failingSeeds.get(run.scenario)?.includes(run.seed);
  return [
    ...(isExtraSeed
      ? [
          `${run.scenario} passed by luck, and fails with seed ${run.seed}. Your points here now include that seed.`,
        ]
      : []),
    ...results.saved.problems,
    ...unjudged.map(({ id, failure }) => `${id} was ${failure?.text ?? ''}`),
    ...(killed ? [`${killed.id} was stopped: ${killed.failure?.text}.`] : []),
    ...results.slowCode,
  ].map(plainly);
}

/** Counts the other scenarios of the lab that break the same rule as the next failure. */
export function sameRuleCount(results: LabResults): number {
  const { next } = results;
  const rule = next?.failure?.run.rule?.id;
  if (next === null || rule === undefined) return 0;
  const others = failedOf(next.lab, results).filter(({ id }) => id !== next.grade.id);
  return others.filter(({ violation }) => violation?.rule?.id === rule).length;
}

/** `14 more scenarios fail, 13 with commit-rule.` It names none of them: a student fixes one at a time. */
export function otherFailureLines(results: LabResults): readonly string[] {
  const { next } = results;
  if (next?.failure == null) return [];
  const others = failedOf(next.lab, results).filter(({ id }) => id !== next.grade.id);
  const failing = others.filter(({ verdict }) => verdict !== 'not written yet').length;
  const unwritten = others.length - failing;
  const needCode = `${unwritten === 1 ? 'needs' : 'need'} unwritten code.`;
  if (failing === 0)
    return unwritten === 0 ? [] : [`${counted(unwritten, 'more scenario')} ${needCode}`];
  const fail = `${counted(failing, 'more scenario')} ${failing === 1 ? 'fails' : 'fail'}`;
  const same = sameRuleCount(results);
  // If all of them break the same rule, the number is not repeated.
  const howMany = same === failing ? '' : `, ${same}`;
  const withRule = same === 0 ? '' : `${howMany} with ${next.failure.run.rule?.id}`;
  const ending = unwritten === 0 ? '.' : `; ${unwritten} ${needCode}`;
  return [`${fail}${withRule}${ending}`];
}

/**
 * Returns a sentence if `lab` should stop early, because the reported handler loops forever in several scenarios. Each
 * further one would wait for the same loop. Returns `null` otherwise.
 */
export function stopText({ next, grades }: LabResults): string | null {
  const run = next?.failure?.run;
  if (run?.verdict !== 'endless loop' || run.handler === null) return null;
  const same = [...grades.values()].filter(
    ({ failure }) => failure?.verdict === run.verdict && failure.handler === run.handler,
  );
  if (same.length < LOOPS_MAX) return null;
  return `Stopped, because ${plainly(run.handler)} never returns in ${LOOPS_MAX} scenarios.`;
}

/**
 * Returns the labs to announce as done: all chosen labs if they pass, or those before the first lab that the student
 * has not begun. If a lab is begun and fails, there are none, because the student should see its failure instead.
 */
export function doneLabs(results: LabResults): readonly Lab[] {
  const { labs, isWhole, next, saved } = results;
  if (!isWhole || saved.failed.length > 0) return [];
  const open = labs.findIndex((lab) => !isPassed(lab, results));
  const lab = labs[open];
  if (lab === undefined) return labs;
  // A lab is not begun if its next failure is a stub. From lab 2E on, a stub in any scenario counts, because a Raft
  // without the lab's handlers also breaks rules.
  const telling = hasFeature(lab, 'membership') ? gradesOf(lab, results) : [next?.grade];
  const isUnbegun = telling.some((grade) => grade?.verdict === 'not written yet');
  return isUnbegun && next?.lab === lab ? labs.slice(0, open) : [];
}

/** The lab after those that are done. */
export function labAfter(results: LabResults, done = doneLabs(results)): Lab | undefined {
  const { course = allLabs } = results;
  if (done.length === 0) return undefined;
  return course[course.findIndex(({ id }) => id === done.at(-1)?.id) + 1];
}

/** `Lab 2A is done: 100 of 100 points.`, and what to try next. Empty if no lab is done. */
export function doneLines(results: LabResults, usualFolder: string): readonly string[] {
  const done = doneLabs(results);
  const [first, last] = [done[0], done.at(-1)];
  if (first === undefined || last === undefined) return [];
  const points = earnedBy(done.flatMap((lab) => labGradeOf(lab, results).scenarios));
  const who = first === last ? `Lab ${first.id} is` : `Labs ${first.id} to ${last.id} are`;
  const commands = nextCommands(results, done, usualFolder).map((line) => `  ${line}`);
  return [`${who} done: ${points} of ${points} points. What to try next:`, ...commands];
}

/** Suggests commands for the labs that are done, each after a few words on its purpose. */
function nextCommands(
  results: LabResults,
  done: readonly Lab[],
  usualFolder: string,
): readonly string[] {
  const folder = plainly(shellWord(results.folder));
  // Some commands take the folder as an argument, and some as an option. They need neither for the usual folder.
  const [argument, option] =
    results.folder === usualFolder ? ['', ''] : [` ${folder}`, ` --folder ${folder}`];
  const lines: string[] = [];
  const after = labAfter(results);
  if (after !== undefined)
    lines.push(`Lab ${after.id}, ${after.title}: npx raft-lab lab ${after.id} --watch${option}`);

  const codeLabs = done.filter((lab) => kindOf(lab).form === 'code');
  const newest = codeLabs.at(-1);
  if (newest === undefined)
    return [
      ...lines,
      `Write the file to hand in: npx raft-lab pack${argument} --lab ${done.at(-1)?.id}`,
    ];

  const ids = codeLabs.map(({ id }) => id).join(' ');
  if (results.isWatched)
    lines.push(`Many more seeds: npx raft-lab grade ${folder} --lab ${ids} --seeds 50`);
  else lines.push(`${moreSeedsCommand(results)}${option}`);
  if (results.isWatched && isRaftLab(newest))
    lines.push(`Your costs beside the reference's: npx raft-lab lab ${newest.id}${option}`);
  if (supports(newest, 'search'))
    lines.push(`A longer search for bugs: npx raft-lab search ${folder} --lab ${newest.id}`);
  if (supports(newest, '--raft'))
    lines.push(`On your own Raft: npx raft-lab lab ${newest.id} --raft own${option}`);
  if (hasFeature(newest, 'crashes') || supports(newest, 'cluster'))
    lines.push(`Real servers: npx raft-lab cluster${argument}`);
  if (hasQuestions(newest.id))
    lines.push(`Questions on your code: npx raft-lab lab ${newest.id} --questions${option}`);
  return lines;
}

/** Names the command that goes on with more seeds, see `more-seeds.ts`. */
export function moreSeedsCommand({ labs }: LabChoice): string {
  const id = labs.length === 1 ? ` ${labs[0]?.id}` : '';
  return `More seeds, as a grading may use: npx raft-lab lab${id} --watch`;
}

/** `Playing: 12 of 110 scenarios` */
export function progressText(results: LabResults): string {
  const all = [...results.earlier, ...results.labs].flatMap(({ scenarios }) => scenarios);
  return `Playing: ${results.grades.size} of ${counted(all.length, 'scenario')}`;
}

/**
 * The text to show while there is no next failure yet. A scenario may already have failed, while an earlier one, which
 * would come first, is still running.
 */
export function pendingText({ grades }: LabResults): string {
  const hasFailed = [...grades.values()].some(({ verdict }) => verdict !== 'passed');
  return hasFailed
    ? 'A scenario has failed. Looking for the one to fix first.'
    : 'No failure so far.';
}
