/** Does `class grade` and `class regrade`: chooses their settings, and the folder of their results. */
import { existsSync } from 'node:fs';
import { join } from 'node:path';
import { allLabs } from '../../../labs/optional.ts';
import { checkClass } from '../../class/check-class.ts';
import { ResultsDirectory, renameResults } from '../../class/directory.ts';
import { type ClassGrading, isSubmission } from '../../class/grade-class.ts';
import type { Only } from '../../class/manifest.ts';
import { refuseShard } from '../../class/merge.ts';
import { classListOf, hadTeams, labsOf } from '../../class/regrade.ts';
import { asScoredBy, requireCourse } from '../../class/rescored.ts';
import { readShard } from '../../class/shard.ts';
import { buildPrograms } from '../../grade/build.ts';
import type { AppliedCourse } from '../../grade/course/applied-course.ts';
import { thisKit } from '../../grade/kit.ts';
import { checkOutsideInputs } from '../../output/folder.ts';
import type { Lab } from '../../run/lab.ts';
import { shellWord } from '../../run/report/replay-hint.ts';
import type { SandboxLevel } from '../../sandbox/launch/level.ts';
import { defaultJobs } from '../../sandbox/process/capacity.ts';
import { UsageError } from '../command-line.ts';
import { openWholeCourse, refuseDropped } from '../common/course.ts';
import { type RosterOptions, readRoster } from '../common/list-options.ts';
import { openInBrowser } from '../common/picture.ts';
import { type Selection, selectLabs } from '../common/selection.ts';
import { print } from '../common/terminal.ts';
import { inKit } from '../places.ts';
import { readDownloaded } from './downloaded.ts';
import { currentResults } from './find-term.ts';
import { requireFacts } from './open-term.ts';
import { type GradingChoice, keepIfUnchanged, runGrading, UNREADABLE } from './run-grading.ts';
import {
  courseFileFor,
  newSeeds,
  refuseSeveralDueDates,
  type SeedFlags,
  storedSeeds,
  workingLevel,
} from './settings.ts';
import { compareResults, openEarlier } from './stored.ts';
import {
  firstFolder,
  hasSameTests,
  isInterrupted,
  isOfKit,
  nextFolder,
  otherAssignments,
  predecessorOf,
  refuseTrial,
  resultsOfLabs,
  retiredFolder,
  USUAL_RESULTS,
  withKeptSeeds,
} from './term-results.ts';

/** The flags that both commands have. */
interface GradingFlags extends RosterOptions, SeedFlags {
  readonly traces: number;
  readonly resume?: boolean;
  readonly course?: string;
  readonly sandbox?: SandboxLevel;
  readonly jobs?: number;
  readonly attempt?: ClassGrading['attempt'];
  /** The results of other classes. */
  readonly earlier?: readonly string[];
  readonly base?: readonly string[];
  readonly repaired?: readonly string[];
  readonly reverted?: readonly string[];
  readonly wholeClass?: boolean;
  readonly downloaded?: string;
}

interface GradeFlags extends GradingFlags, Selection {
  readonly out?: string;
  readonly check?: boolean;
  readonly shard?: string;
  readonly open?: boolean;
}

/** The inputs of a grading. */
interface ClassGradingTask {
  /** The export. */
  readonly folder: string;
  readonly applied: AppliedCourse | null;
  readonly labs: readonly Lab[];
  /** The results of the term that no others replace. */
  readonly inTerm: readonly ResultsDirectory[];
}

export async function gradeExport(folder: string, flags: GradeFlags): Promise<void> {
  if (isSubmission(folder)) {
    const command = `npx raft-lab grade ${shellWord(folder)}`;
    throw new UsageError(`${folder} is a single submission. To grade it: ${command}`);
  }
  const begun = await openBegun(flags.out ?? USUAL_RESULTS, flags);
  const applied = await openWholeCourse(
    begun === null ? flags.course : courseFileFor(flags.course, begun),
  );
  if (applied !== null) refuseDropped(applied.course, flags);
  const labs = selectLabs({ ...flags, ...(applied && { from: applied.labs }) });
  if (flags.check) return checkExport(folder, labs, flags);
  if (begun === null) refuseSeveralDueDates(applied?.course, labs);
  const task = { folder, applied, labs, inTerm: await currentResults(applied) };
  await requireFacts([...(begun ? [begun] : []), ...task.inTerm], applied?.course.file);
  const choosesFolder = applied !== null && flags.out === undefined && flags.shard === undefined;
  let out = flags.out ?? USUAL_RESULTS;
  if (choosesFolder) out = await gradeInTerm({ ...task, applied }, flags);
  else if (!(begun && applied && (await continueUpdate(begun, { ...task, applied }, flags))))
    await gradeInto(out, task, flags);
  if (flags.open) await openInBrowser(join(out, 'report.html'), { hasLinks: true });
}

/** Opens the results that a grading continues; `null` for a new grading. */
async function openBegun(out: string, { resume }: GradingFlags): Promise<ResultsDirectory | null> {
  const isContinued = (resume && existsSync(join(out, 'manifest.json'))) || isInterrupted(out);
  return isContinued ? ResultsDirectory.open(out) : null;
}

async function checkExport(folder: string, labs: readonly Lab[], flags: GradeFlags): Promise<void> {
  const { attempt = 'last', jobs = defaultJobs() } = flags;
  const failed = await checkClass({
    ...{ folder, attempt, labs, jobs, print: console.log, skeleton: inKit('skeleton') },
    ...((await readRoster(flags, folder)) ?? { list: null }),
    sandbox: await workingLevel(flags.sandbox),
    programs: await buildPrograms(),
  });
  process.exitCode = failed === 0 ? 0 : UNREADABLE;
}

/** The settings that do not depend on earlier results. */
function commonChoice(
  { folder, applied, labs, inTerm }: ClassGradingTask,
  { traces, base, repaired, reverted, downloaded, jobs = defaultJobs() }: GradingFlags,
): Pick<
  GradingChoice,
  | 'folder'
  | 'labs'
  | 'traces'
  | 'base'
  | 'repaired'
  | 'reverted'
  | 'jobs'
  | 'otherAssignments'
  | 'downloadedAt'
> {
  const others = otherAssignments(inTerm, labs, applied?.course);
  const downloadedAt = readDownloaded(downloaded, labs, applied?.course);
  return {
    folder,
    labs,
    traces,
    base,
    repaired,
    reverted,
    jobs,
    downloadedAt,
    otherAssignments: others,
  };
}

/** Grades into a folder without reusing any other results, and returns that folder. */
async function gradeInto(out: string, task: ClassGradingTask, flags: GradeFlags): Promise<string> {
  refuseChangeOptions(flags);
  const { folder, applied } = task;
  const shard = flags.shard === undefined ? null : readShard(flags.shard);
  const begun = await openBegun(out, flags);
  const resume = flags.resume === true || begun !== null;
  const roster = (await readRoster(flags, folder)) ?? { list: null };
  const sandbox = await workingLevel(flags.sandbox ?? begun?.manifest.sandbox);
  // A wrong `--out` must not leave a salt among the submissions.
  checkOutsideInputs(out, [folder]);
  const earlierClasses = await openEarlier(flags.earlier, resume ? [out] : []);
  const seedChoice =
    begun === null
      ? await newSeeds(flags, applied?.course, out)
      : storedSeeds(flags, applied?.course, begun);
  const choice = { out, resume, shard, sandbox, seedChoice, earlier: null, earlierClasses };
  const attempt = flags.attempt ?? 'last';
  await runGrading({ ...commonChoice(task, flags), ...roster, ...choice, attempt }, applied);
  return out;
}

/** Refuses the options that describe a change since earlier results, in a grading that builds on none. */
function refuseChangeOptions({ repaired, reverted, wholeClass }: GradeFlags): void {
  const flag =
    (repaired && '--repaired') || (reverted && '--reverted') || (wholeClass && '--whole-class');
  if (!flag) return;
  throw new UsageError(
    `${flag} has no effect, because this grading builds on no earlier results. Leave out ${flag}, or name the results with class regrade.`,
  );
}

type TermTask = ClassGradingTask & { readonly applied: AppliedCourse };

/** Grades what has changed since the term's results of these labs, and returns the folder that has the grades. */
async function gradeInTerm(task: TermTask, flags: GradeFlags): Promise<string> {
  const { applied, labs, inTerm } = task;
  const current = resultsOfLabs(inTerm, labs, applied);
  if (current === undefined) {
    const areNamed = flags.lab !== undefined || flags.scenario !== undefined;
    return gradeInto(firstFolder(applied.course, labs, areNamed && !flags.resume), task, flags);
  }
  if (!flags.resume && !isInterrupted(current.path)) return replaceResults(current, task, flags);
  if (await continueUpdate(current, task, flags)) return current.path;
  // A first grading may have been stopped because its options were wrong.
  return flags.resume || hasSameTests(current.manifest, labs, flags)
    ? gradeInto(current.path, task, flags)
    : replaceResults(current, task, flags);
}

/** Finishes a grading that builds on earlier results, and returns true. For any other, it only returns false. */
async function continueUpdate(
  begun: ResultsDirectory,
  task: TermTask,
  flags: GradeFlags,
): Promise<boolean> {
  const predecessor = await predecessorOf(begun);
  if (predecessor === undefined) return false;
  const choice = await updateOf(predecessor, task, flags);
  // `class rescore` replaces results too.
  if (begun.manifest.regrade === null && !choice.earlier?.isRetested) return false;
  await runGrading({ ...choice, out: begun.path, resume: true }, task.applied);
  await compareResults(predecessor.path, begun.path);
  return true;
}

async function replaceResults(
  current: ResultsDirectory,
  task: TermTask,
  flags: GradeFlags,
): Promise<string> {
  const choice = await updateOf(current, task, flags);
  if (await keepIfUnchanged(choice, task.applied)) return current.path;
  const retired = retiredFolder(current);
  if (retired !== undefined) {
    await renameResults(current.path, retired);
    print([`Renamed the earlier results to ${retired}.`]);
  }
  const from = await asScoredBy(task.applied, await ResultsDirectory.open(retired ?? current.path));
  const out = retired === undefined ? choice.out : current.path;
  const earlier = choice.earlier && { ...choice.earlier, from };
  await runGrading({ ...choice, out, earlier }, task.applied);
  await compareResults(from.path, out);
  return out;
}

/** The settings of a grading that replaces stored results. It reuses their grades only if it would run the same tests. */
async function updateOf(
  stored: ResultsDirectory,
  task: TermTask,
  given: GradeFlags,
): Promise<GradingChoice> {
  const { applied, labs } = task;
  const from = await asScoredBy(applied, stored);
  const { manifest } = from;
  const flags = withKeptSeeds(given, manifest, labs);
  const isFinished = !isInterrupted(from.path);
  if (isFinished) refuseTrial(from, labs, flags);
  const out = nextFolder(from);
  const areTestsSame = hasSameTests(manifest, labs, flags);
  const keepsSeeds = areTestsSame && manifest.firstSeed === (flags.seed ?? null);
  const seedChoice = keepsSeeds
    ? storedSeeds(flags, applied.course, from)
    : await newSeeds(flags, applied.course, out);
  const isRetested = !keepsSeeds || !isOfKit(manifest, await thisKit());
  const isWholeClass = flags.wholeClass === true || !isFinished;
  return {
    ...(await regradeChoice(from, task, flags)),
    ...{ out, seedChoice, resume: false },
    earlier: { from, only: 'latest', isWholeClass, isRetested, isSameAssignment: true },
  };
}

export async function regradeExport(
  results: string,
  folder: string,
  flags: GradingFlags & { readonly out: string; readonly only: Only },
): Promise<void> {
  const { out, only, wholeClass = false } = flags;
  const stored = await ResultsDirectory.open(results);
  refuseShard(stored);
  const applied = await openWholeCourse(courseFileFor(flags.course, stored));
  // The earlier results, with the points of the current course file. They supply the settings of the regrade.
  const from = await asScoredBy(applied, stored);
  requireCourse(applied, from);
  const labs = await labsOf(from, applied?.labs ?? allLabs);
  const task = { folder, applied, labs, inTerm: await currentResults(applied) };
  await requireFacts([stored, ...task.inTerm], applied?.course.file);
  const choice: GradingChoice = {
    seedChoice: storedSeeds(flags, applied?.course, from),
    ...(await regradeChoice(from, task, flags)),
    ...{ out, resume: flags.resume === true || isInterrupted(out) },
    earlier: { from, only, isWholeClass: wholeClass },
  };
  await runGrading(choice, applied);
  await compareResults(results, out);
}

/** The settings that earlier results supply, unless the command line does. */
async function regradeChoice(
  from: ResultsDirectory,
  task: ClassGradingTask,
  flags: GradingFlags,
): Promise<Omit<GradingChoice, 'out' | 'resume' | 'seedChoice' | 'earlier'>> {
  const roster = await readRoster(flags, task.folder, from);
  return {
    ...commonChoice(task, flags),
    ...(roster ?? { list: await classListOf(from), hasTeams: await hadTeams(from) }),
    shard: null,
    attempt: flags.attempt ?? from.manifest.attempt ?? 'last',
    sandbox: await workingLevel(flags.sandbox ?? from.manifest.sandbox),
    earlierClasses: await openEarlier(flags.earlier, [from.path]),
  };
}
