/**
 * Plays the labs on one version of the student's code: the last failure first, then the steps of the handout in their
 * order, then the earlier labs. It reports each result as soon as it is known.
 */

import { withPicture } from '../cli/common/picture.ts';
import { KilledJob } from '../cli/lab/lab-worker.ts';
import type { JobPlayer, JobPlayers } from '../cli/lab/players.ts';
import { nameFor, saveSchedule } from '../grade/local/saved-schedules.ts';
import type { FailureDetails } from '../report/failure-text.ts';
import { failuresOf } from '../report/failures.ts';
import { replayHint, shellWord } from '../report/replay-hint.ts';
import { plainly } from '../report/terminal.ts';
import type { Lab } from '../run/lab.ts';
import { gradeScenario, type ScenarioGrade } from '../run/points.ts';
import type { Scenario } from '../run/scenario.ts';
import { SubmissionError } from '../run/submission-error.ts';
import { resultWithoutRun } from '../run/verdict.ts';
import type { LabJobs, TracedFailure } from './jobs.ts';
import { type PathStep, pathOf, plainestOf } from './path.ts';
import { doneLabs, failedOf, type LabChoice, type LabResults, noResults } from './results.ts';

export interface RoundOptions {
  readonly players: Pick<JobPlayers, 'open'>;
  /** The results of the round before, whether it ended or not. */
  readonly before?: LabResults | undefined;
  /** The file that has changed since then. */
  readonly changed?: string | undefined;
  /** Ends the round with its reason. */
  readonly signal: AbortSignal;
  /** See `types/type-errors.ts`. Without it, types are not checked. */
  typeErrors?(folder: string, signal: AbortSignal): Promise<readonly string[]>;
  onResults?(results: LabResults): void;
}

export class LabRound {
  readonly #options: RoundOptions;
  readonly #path: readonly PathStep[];
  readonly #plays = new Map<string, Promise<ScenarioGrade>>();
  /** The scenarios that had to be killed. They are not played again to describe them. */
  readonly #killed = new Set<string>();
  #results: LabResults;
  #traced: TracedFailure | null = null;
  #typeCheck: Promise<void> | null = null;

  constructor(choice: LabChoice, options: RoundOptions) {
    const { before, changed = null } = options;
    this.#options = options;
    this.#path = choice.labs.flatMap((lab) => pathOf(lab, choice.isWhole));
    const known = [...(before?.passedBefore ?? []), ...(before?.grades.keys() ?? [])];
    const passed = known.filter((id) => (before?.grades.get(id)?.verdict ?? 'passed') === 'passed');
    this.#results = { ...noResults(choice), changed, passedBefore: new Set(passed) };
  }

  get results(): LabResults {
    return this.#results;
  }

  /** @param first - The id of the scenario to play first. */
  async play(first?: string): Promise<void> {
    const { players, signal } = this.#options;
    this.#update({});
    try {
      await this.#playWith(await players.open(this.#results.folder, signal), first);
    } catch (error) {
      if (!(error instanceof SubmissionError)) throw error;
      this.#update({ problem: error.message });
    }
    signal.throwIfAborted();
    this.#update({ isPlaying: false });
  }

  /** Waits for the type errors. {@link play} does not, so they delay no verdict. */
  async typesChecked(): Promise<void> {
    await this.#typeCheck;
    this.#options.signal.throwIfAborted();
  }

  async #playWith(player: JobPlayer, first?: string): Promise<void> {
    const again = this.#path.find(({ scenarios }) => scenarios.some(({ id }) => id === first));
    const scenario = again?.scenarios.find(({ id }) => id === first);
    if (again !== undefined && scenario !== undefined) {
      // Nothing else runs yet, so this verdict comes as early as it can.
      const grade = await this.#grade(player, again.lab, scenario);
      if (grade.verdict !== 'passed') await this.#focus(player, again, grade);
    }
    this.#checkTypes();
    const saved = this.#playSaved(player);
    const all = Promise.all([saved, ...this.#startAll(player)]);
    await Promise.all([all, this.#findNext(player, saved)]);
    await this.#finishReport(player);
  }

  #checkTypes(): void {
    const { typeErrors, signal } = this.#options;
    if (typeErrors === undefined) return;
    this.#typeCheck = typeErrors(this.#results.folder, signal).then((errors) =>
      this.#update({ typeErrors: errors }),
    );
    this.#typeCheck.catch(() => {}); // `typesChecked` throws it.
  }

  #startAll(player: JobPlayer): readonly Promise<ScenarioGrade>[] {
    const all = this.#path.flatMap(({ lab, scenarios }) => scenarios.map((one) => ({ lab, one })));
    // A search takes as long as dozens of scenarios. If it started last, the other cores would wait for it.
    const searches = all.filter(({ one }) => one.search !== undefined).slice(1 - player.size);
    return [
      ...[...(player.size > 1 ? searches : []), ...all].map(({ lab, one }) =>
        this.#grade(player, lab, one),
      ),
      ...this.#results.earlier.flatMap((lab) =>
        lab.scenarios.map((one) => this.#grade(player, lab, one, true)),
      ),
    ];
  }

  /** Plays a scenario, at most once in a round. */
  #grade(player: JobPlayer, lab: Lab, scenario: Scenario, isBrief = false): Promise<ScenarioGrade> {
    const { id } = scenario;
    const { past } = this.#results;
    const played =
      this.#plays.get(id) ??
      player
        .do({ kind: 'play', lab: lab.id, past, input: { scenario: id, isBrief } })
        .catch(ifKilled((killed) => this.#killedGrade(scenario, killed)))
        .then((grade) => {
          this.#update({ grades: new Map(this.#results.grades).set(id, grade) });
          return grade;
        });
    this.#plays.set(id, played);
    return played;
  }

  #killedGrade(scenario: Scenario, { verdict, message }: KilledJob): ScenarioGrade {
    this.#killed.add(scenario.id);
    const runs = Array.from({ length: scenario.seeds }, (_, at) =>
      resultWithoutRun({ scenario: scenario.id, seed: at + 1 }, verdict, message),
    );
    return gradeScenario(scenario, runs);
  }

  async #playSaved(player: JobPlayer): Promise<void> {
    // The properties of the last lab include those of the others.
    const lab = this.#results.labs.at(-1);
    if (lab === undefined) return;
    const saved = await this.#urgently(player, lab, 'playSaved', null).catch(
      ifKilled(({ message }) => ({
        ...this.#results.saved,
        problems: [`The saved schedules cannot be played: ${message}.`],
      })),
    );
    this.#update({ saved });
  }

  /** Shows the plainest failure of the first step that fails. A saved schedule is plainer than a search or a stub. */
  async #findNext(player: JobPlayer, savedPlayed: Promise<void>): Promise<void> {
    await savedPlayed;
    const [saved] = this.#results.saved.failed;
    let lab = this.#results.labs.at(-1);
    for (const step of this.#path) {
      const grades = step.scenarios.map((scenario) => this.#grade(player, step.lab, scenario));
      const grade = plainestOf(await Promise.all(grades));
      if (grade === undefined) continue;
      const isSearch = step.scenarios.some(({ id, search }) => id === grade.id && search);
      const isVague = isSearch || failuresOf([grade]).length === 0;
      if (saved === undefined || !isVague) return await this.#focus(player, step, grade);
      lab = step.lab;
      break;
    }
    if (saved === undefined || lab === undefined) return;
    this.#traced = saved;
    const { details: failure } = saved;
    this.#update({ next: { lab, step: null, grade: failure.scenario, failure } });
  }

  /** Makes a scenario the next thing. Its verdict shows at once, and its steps follow. */
  async #focus(player: JobPlayer, { lab, step }: PathStep, grade: ScenarioGrade): Promise<void> {
    if (this.#results.next?.grade === grade) return;
    const [failed] = failuresOf([grade]);
    const show = (failure: FailureDetails | null): void =>
      this.#update({
        next: { lab, step, grade, failure: failure && this.#replayable(lab, failure) },
      });
    this.#traced = null;
    if (failed === undefined) return show(null);
    const { result: run } = failed;
    show({ scenario: grade, run, replay: replayHint(this.#results.folder, run) });
    if (this.#killed.has(grade.id)) return;
    this.#traced = await this.#urgently(player, lab, 'describe', failed).catch(
      ifKilled(() => null),
    );
    if (this.#traced !== null) show(this.#traced.details);
  }

  /** With `--past`, only `lab` can play the run again. Other commands stop at the first broken rule. */
  #replayable(lab: Lab, failure: FailureDetails): FailureDetails {
    const { past, folder } = this.#results;
    if (past.length === 0) return failure;
    const command = `npx raft-lab lab ${lab.id} --test ${failure.scenario.id} --past ${past.join(' ')}`;
    return { ...failure, replay: `${command} --folder ${shellWord(folder)}` };
  }

  /** Adds the explanation and the picture, and saves a finding of the search as a test. */
  async #finishReport(player: JobPlayer): Promise<void> {
    const [{ next, saved, folder }, traced] = [this.#results, this.#traced];
    if (next?.failure == null || traced === null || doneLabs(this.#results).length > 0) return;
    const specification = await this.#urgently(player, next.lab, 'explain', traced).catch(
      ifKilled(() => []),
    );
    const failure = await withPicture({ ...next.failure, specification }, traced.traces);
    this.#update({ next: { ...next, failure } });
    // While other scenarios fail, the search finds the same bugs, and each save would add a file.
    const isNews = failedOf(next.lab, this.#results).length === 1 && saved.failed.length === 0;
    this.#options.signal.throwIfAborted();
    if (isNews) this.#update({ kept: await keep(traced, folder) });
  }

  #urgently<Kind extends keyof LabJobs>(
    player: JobPlayer,
    { id }: Lab,
    kind: Kind,
    input: LabJobs[Kind][0],
  ): Promise<LabJobs[Kind][1]> {
    return player.do({ kind, lab: id, past: this.#results.past, input }, true);
  }

  #update(change: Partial<LabResults>): void {
    if (this.#options.signal.aborted) return;
    this.#results = { ...this.#results, ...change };
    this.#options.onResults?.(this.#results);
  }
}

/** Returns a handler for `catch` that replaces the output of a killed job. */
function ifKilled<Output>(instead: (killed: KilledJob) => Output): (error: unknown) => Output {
  return (error) => {
    if (!(error instanceof KilledJob)) throw error;
    return instead(error);
  };
}

/** Saves the run that a search has found as a test, and says so. */
async function keep({ finding, details }: TracedFailure, folder: string): Promise<string | null> {
  if (finding === undefined) return null;
  try {
    const file = await saveSchedule(folder, nameFor(details.run), finding);
    return plainly(`The run is in ${file}. From now on, it is played first.`);
  } catch (error) {
    // Errors of the file system have a code. The folder may be read-only.
    if (!(error instanceof Error && 'code' in error)) throw error;
    return `The run cannot be saved as a test: ${plainly(error.message)}`;
  }
}
