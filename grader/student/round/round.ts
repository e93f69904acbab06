/**
 * Plays the labs on one version of the student's code: the last failure first, then the steps of the handout in their
 * order, then the earlier labs. It reports each result as soon as it is known.
 */

import type { JobReport, RunJob } from '../../grade/jobs.ts';
import type { SavedSchedules } from '../../grade/local/saved-schedules.ts';
import { blameScenario } from '../../grade/private/places.ts';
import {
  briefFailure,
  describedFailure,
  describeJob,
  diagnoseJobs,
  diagnosisOf,
  gradeOf,
  playJobs,
  savedFailure,
  type TracedFailure,
} from '../../grade/scenario-jobs.ts';
import {
  fileOf,
  hasFeature,
  kindOf,
  type Lab,
  labsFor,
  mainFilesOf,
  privateScriptsOf,
  RAFT_FILE,
} from '../../run/lab.ts';
import type { MainFile } from '../../run/lab-kinds.ts';
import type { ScenarioGrade } from '../../run/points.ts';
import type { FailureDetails } from '../../run/report/failure-text.ts';
import { type Failure, failuresOf } from '../../run/report/failures.ts';
import type { Scenario } from '../../run/scenario.ts';
import { labsOfSchedule } from '../../run/search/newest-lab.ts';
import { SubmissionError } from '../../run/submission-error.ts';
import { PICTURED_EVENTS } from '../../viewer/recorder/flight.ts';
import type { Workload } from './batch.ts';
import { findUnlucky, moreSeedsOf, seedJobs } from './more-seeds.ts';
import { nextFailure } from './next-failure.ts';
import { type PathStep, pathOf } from './path.ts';
import {
  doneLabs,
  failedOf,
  type LabChoice,
  type LabResults,
  noResults,
  replayable,
  runCount,
  stopText,
} from './results.ts';
import type { RoundOptions } from './round-options.ts';
import { ifKilled, type JobRunner, killedGrade } from './runner.ts';
import { slowCodeLines, type TimeSpent } from './time-spent.ts';

export class LabRound {
  readonly #options: RoundOptions;
  readonly #path: readonly PathStep[];
  readonly #plays = new Map<string, Promise<ScenarioGrade>>();
  /** The scenarios that had to be killed. They are not played again to describe them. */
  readonly #killed = new Set<string>();
  readonly #workloads = new Map<string, Workload>();
  readonly #spent: TimeSpent[] = [];
  #results: LabResults;
  #runner: JobRunner | null = null;
  #traced: TracedFailure | null = null;
  #typeCheck: Promise<void> | null = null;
  #onReport = (): void => {};
  #onUpdate = (): void => {};
  /** Resolves when the report of the next thing is final, while other scenarios still play. Without a failure, it never does. */
  readonly reported = new Promise<void>((resolve) => {
    this.#onReport = resolve;
  });

  constructor(choice: LabChoice, options: RoundOptions) {
    const { before, changed = null } = options;
    this.#options = options;
    this.#path = choice.labs.flatMap((lab) => pathOf(lab, choice.isWhole));
    const known = [...(before?.passedBefore ?? []), ...(before?.grades.keys() ?? [])];
    const passed = known.filter((id) => (before?.grades.get(id)?.verdict ?? 'passed') === 'passed');
    const { unlucky } = before ?? noResults(choice);
    this.#results = { ...noResults(choice), changed, passedBefore: new Set(passed), unlucky };
  }

  get results(): LabResults {
    return this.#results;
  }

  /** @param first - The id of the scenario to play first. */
  async play(first?: string): Promise<void> {
    const { workers, signal } = this.#options;
    this.#update({});
    try {
      this.#runner = await workers.open(this.#results.folder, signal, this.#mains());
      await this.#playWith(this.#runner, first);
    } catch (error) {
      if (!(error instanceof SubmissionError)) throw error;
      this.#update({ problem: error.message });
    }
    signal.throwIfAborted();
    this.#update({ isPlaying: false, slowCode: slowCodeLines(this.#spent) });
  }

  /**
   * Follows {@link play}, and plays more seeds of the labs that have passed. A scenario keeps a seed that fails, also in
   * later rounds, and becomes the next thing.
   *
   * @returns Whether a seed has failed.
   */
  async playMoreSeeds(): Promise<boolean> {
    const [runner, results] = [this.#runner, this.#results];
    if (runner === null) return false;
    const runs = moreSeedsOf(results).flatMap(({ seeds }) => seeds).length;
    for (const [file, used] of this.#workloads) this.#workloads.set(file, { ...used, runs });
    const found = await findUnlucky(results, {
      size: runner.size,
      do: (lab, jobs) => this.#do(runner, lab, jobs),
      onProgress: (moreSeeds) => this.#update({ moreSeeds }),
    });
    const step = this.#path.find(({ scenarios }) =>
      scenarios.some((one) => one === found?.scenario),
    );
    if (found === undefined || step === undefined) return false;
    const { id } = found.scenario;
    const seeds = new Set([...(results.unlucky.get(id) ?? []), ...found.seeds]);
    const unlucky = new Map(results.unlucky).set(id, [...seeds]);
    this.#update({ unlucky, moreSeeds: null, isPlaying: true });
    this.#plays.delete(id);
    const grade = await this.#grade(runner, step.lab, found.scenario);
    if (grade.verdict !== 'passed') {
      await this.#focus(runner, step, grade);
      await this.#finishReport(runner);
      await this.#keepFinding();
    }
    this.#update({ isPlaying: false });
    return grade.verdict !== 'passed';
  }

  /** Waits for the type errors. {@link play} does not, so they delay no verdict. */
  async typesChecked(): Promise<void> {
    await this.#typeCheck;
    this.#options.signal.throwIfAborted();
  }

  /** The full report of any scenario that has been played; `null` if it has no failed run. */
  async report(id: string): Promise<TracedFailure | null> {
    const [runner, { labs, earlier, grades }] = [this.#runner, this.#results];
    const lab = [...labs, ...earlier].find(({ scenarios }) =>
      scenarios.some((one) => one.id === id),
    );
    const grade = grades.get(id);
    const [failed] = grade === undefined ? [] : failuresOf([grade]);
    if (runner === null || lab === undefined || failed === undefined) return null;
    const traced = await this.#describe(runner, lab, failed);
    if (traced === null)
      return { details: this.#briefly(lab, failed), traces: { shortest: null, whole: null } };
    const specification = await this.#explain(runner, lab, traced);
    return { ...traced, details: { ...traced.details, specification } };
  }

  async #playWith(runner: JobRunner, first?: string): Promise<void> {
    const again = this.#path.find(({ scenarios }) => scenarios.some(({ id }) => id === first));
    const scenario = again?.scenarios.find(({ id }) => id === first);
    if (again !== undefined && scenario !== undefined) {
      // Nothing else runs yet, so this verdict comes as early as it can.
      const grade = await this.#grade(runner, again.lab, scenario);
      if (grade.verdict !== 'passed') await this.#focus(runner, again, grade);
    }
    this.#checkTypes();
    const files = await this.#options.keeper?.saved?.(this.#results.folder);
    const saved = this.#playSaved(runner, files);
    const all = Promise.all([saved, ...this.#startAll(runner)]);
    const reported = this.#findNext(runner, saved).then(() => this.#finishReport(runner));
    const stopped = await Promise.race([
      Promise.all([all, reported]).then(() => null),
      reported.then(() => this.#stopped()),
    ]);
    if (stopped !== null) return this.#update({ stopped });
    await this.#keepFinding();
    if (this.#results.showsOutput && this.#results.next === null) await this.#listen(runner);
  }

  /** Resolves with the reason to stop, as soon as there is one. */
  #stopped(): Promise<string> {
    return new Promise((resolve) => {
      if (!this.#options.mayStop) return;
      this.#onUpdate = () => {
        const text = stopText(this.#results);
        if (text !== null) resolve(text);
      };
      this.#onUpdate();
    });
  }

  /** Plays the first run again, for its output. */
  async #listen(runner: JobRunner): Promise<void> {
    const [lab] = this.#results.labs;
    const scenario = lab?.scenarios[0]?.id;
    if (lab === undefined || scenario === undefined || kindOf(lab).form !== 'code') return;
    const job: RunJob = { kind: 'describe', scenario, seed: 1, traceUpTo: 0, isLocal: true };
    const [report] = await this.#do(runner, lab, [job]).catch(ifKilled(() => []));
    if (report?.kind !== 'described' || report.steps.length === 0) return;
    this.#update({
      printed: ['', `Your code printed this in ${scenario}, with seed 1:`, ...report.steps],
    });
  }

  #mains(): readonly MainFile[] {
    const { labs, onOwnRaft } = this.#results;
    return onOwnRaft ? [RAFT_FILE, ...mainFilesOf(labs)] : mainFilesOf(labs);
  }

  #checkTypes(): void {
    const { typeErrors, signal } = this.#options;
    const mains = this.#mains();
    if (typeErrors === undefined || mains.length === 0) return;
    this.#typeCheck = typeErrors(this.#results.folder, signal, mains).then((errors) =>
      this.#update({ typeErrors: errors }),
    );
    this.#typeCheck.catch(() => {}); // `typesChecked` throws it.
  }

  #startAll(runner: JobRunner): readonly Promise<ScenarioGrade>[] {
    const all = this.#path.flatMap(({ lab, scenarios }) => scenarios.map((one) => ({ lab, one })));
    // A search takes as long as dozens of scenarios. If it started last, the other cores would wait for it.
    const searches = all.filter(({ one }) => one.search !== undefined).slice(1 - runner.size);
    return [
      ...[...(runner.size > 1 ? searches : []), ...all].map(({ lab, one }) =>
        this.#grade(runner, lab, one),
      ),
      ...this.#results.earlier.flatMap((lab) =>
        lab.scenarios.map((one) => this.#grade(runner, lab, one, true)),
      ),
    ];
  }

  /** Plays a scenario, at most once in a round. */
  #grade(runner: JobRunner, lab: Lab, scenario: Scenario, isBrief = false): Promise<ScenarioGrade> {
    const { id } = scenario;
    const own = playJobs(scenario, { isBrief, checksDeterminism: true });
    // The report shows the first run that fails.
    const jobs = [...seedJobs(scenario, this.#results.unlucky.get(id) ?? []), ...own];
    const played =
      this.#plays.get(id) ??
      this.#do(runner, lab, jobs)
        .then((reports) => gradeOf(scenario, reports))
        .catch(
          ifKilled((killed) => {
            this.#killed.add(id);
            return killedGrade(scenario, killed);
          }),
        )
        .catch((error: unknown) => {
          if (this.#options.signal.aborted) throw error;
          return blameScenario(scenario, `on ${this.#results.folder}`)(error);
        })
        .then((grade) => {
          this.#update({ grades: new Map(this.#results.grades).set(id, grade) });
          return grade;
        });
    this.#plays.set(id, played);
    return played;
  }

  async #playSaved(runner: JobRunner, files?: SavedSchedules): Promise<void> {
    const labs = labsFor('schedules', this.#results.labs);
    const lab = labs.at(-1);
    if (lab === undefined || files === undefined) return;
    const jobs = [...files.schedules].flatMap(([scenario, schedule]): RunJob[] => {
      // The properties of the last lab include those of the others.
      const last = labsOfSchedule(labs, schedule).at(-1);
      return last ? [{ kind: 'schedule', scenario, seed: 1, lab: last.id, schedule }] : [];
    });
    const saved = await this.#do(runner, lab, jobs).then(
      (reports) => {
        const failed = reports.flatMap((report) => savedFailure(report) ?? []);
        return { passed: jobs.length - failed.length, failed, problems: files.problems };
      },
      ifKilled(({ message }) => ({
        ...this.#results.saved,
        problems: [`The saved schedules cannot be played: ${message}.`],
      })),
    );
    this.#update({ saved });
  }

  /** Shows the next failure. A saved schedule is plainer than a search or a stub. */
  async #findNext(runner: JobRunner, savedPlayed: Promise<void>): Promise<void> {
    await savedPlayed;
    const [saved] = this.#results.saved.failed;
    const next = await nextFailure(this.#path, {
      grade: (lab, scenario) => this.#grade(runner, lab, scenario),
      preview: (found) => this.#focus(runner, found, found.grade),
    });
    if (next !== undefined) {
      const { scenarios, grade } = next;
      const isSearch = scenarios.some(({ id, search }) => id === grade.id && search);
      const isVague = isSearch || failuresOf([grade]).length === 0;
      if (saved === undefined || !isVague) return await this.#focus(runner, next, grade);
    }
    const lab = next?.lab ?? labsFor('schedules', this.#results.labs).at(-1);
    if (saved === undefined || lab === undefined) return;
    this.#traced = saved;
    const { details: failure } = saved;
    this.#update({ next: { lab, step: null, grade: failure.scenario, failure } });
  }

  /** Makes a scenario the next thing. Its verdict shows at once, and its steps follow. */
  async #focus(runner: JobRunner, { lab, step }: PathStep, grade: ScenarioGrade): Promise<void> {
    if (this.#results.next?.grade === grade) return;
    const [failed] = failuresOf([grade]);
    const show = (failure: FailureDetails | null): void =>
      this.#update({
        next: { lab, step, grade, failure: failure && replayable(lab, failure, this.#results) },
      });
    this.#traced = null;
    if (failed === undefined) return show(null);
    show(this.#briefly(lab, failed));
    this.#traced = await this.#describe(runner, lab, failed);
    if (this.#traced !== null) show(this.#traced.details);
  }

  #briefly(lab: Lab, failed: Failure): FailureDetails {
    return briefFailure(failed, lab, this.#results.folder);
  }

  async #describe(runner: JobRunner, lab: Lab, failed: Failure): Promise<TracedFailure | null> {
    if (this.#killed.has(failed.scenario.id)) return null;
    return await this.#do(runner, lab, [describeJob(failed, PICTURED_EVENTS)]).then(
      ([report]) => describedFailure(this.#briefly(lab, failed), lab, report),
      ifKilled(() => null),
    );
  }

  #explain(runner: JobRunner, lab: Lab, traced: TracedFailure): Promise<readonly string[]> {
    return this.#do(runner, lab, diagnoseJobs(traced, lab)).then(
      diagnosisOf,
      ifKilled(() => []),
    );
  }

  /** Adds the explanation and the picture. */
  async #finishReport(runner: JobRunner): Promise<void> {
    const [{ next, labs }, traced] = [this.#results, this.#traced];
    if (next?.failure == null) return;
    const { lab } = next;
    // Any scenario of such a lab can show that it is not begun, see `doneLabs`.
    if (lab !== labs[0] && hasFeature(lab, 'membership')) {
      await Promise.all(lab.scenarios.map((scenario) => this.#grade(runner, lab, scenario)));
    }
    if (doneLabs(this.#results).length > 0) return;
    if (traced !== null) {
      const specification = await this.#explain(runner, lab, traced);
      const { keeper, signal } = this.#options;
      const explained = { ...next.failure, specification };
      signal.throwIfAborted();
      const failure = (await keeper?.withPicture(explained, traced.traces)) ?? explained;
      this.#update({ next: { ...next, failure } });
    }
    this.#onReport();
  }

  /** Saves a finding of the search as a test. */
  async #keepFinding(): Promise<void> {
    const [{ next, saved, folder }, traced] = [this.#results, this.#traced];
    if (next === null || traced === null || doneLabs(this.#results).length > 0) return;
    const { keeper, signal } = this.#options;
    // While other scenarios fail, the search finds the same bugs, and each save would add a file.
    const isNews = failedOf(next.lab, this.#results).length === 1 && saved.failed.length === 0;
    signal.throwIfAborted();
    if (isNews && keeper !== undefined) this.#update({ kept: await keeper.keep(traced, folder) });
  }

  /** Sends jobs in one message. The student waits for all but the plays, so those go last. */
  async #do(runner: JobRunner, lab: Lab, jobs: readonly RunJob[]): Promise<readonly JobReport[]> {
    const [first] = jobs;
    if (first === undefined) return [];
    const { past, onOwnRaft = false } = this.#results;
    const batch = { lab: lab.id, jobs, past, onOwnRaft, privateScripts: privateScriptsOf([lab]) };
    const isPlay = first.kind === 'play';
    const reports = await runner.do({ ...batch, workload: this.#workload(lab) }, !isPlay);
    const spent = reports[0]?.spent;
    if (spent && isPlay && this.#results.isPlaying) this.#spent.push(spent);
    return reports;
  }

  #workload(lab: Lab): Workload {
    const file = fileOf(lab);
    const workload = this.#workloads.get(file) ?? { file, runs: runCount(file, this.#results) };
    this.#workloads.set(file, workload);
    return workload;
  }

  #update(change: Partial<LabResults>): void {
    if (this.#options.signal.aborted) return;
    this.#results = { ...this.#results, ...change };
    this.#options.onResults?.(this.#results);
    this.#onUpdate();
  }
}
