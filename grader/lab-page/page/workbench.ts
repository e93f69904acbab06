/**
 * The state of the lab page: the lab, the step, the open file and the scenario that the student looks at. The page's
 * components get it as `bench`, and are drawn again when one of its signals changes.
 *
 * It joins the student's files (`Work`) with the grader (`WebGrader`). When a lab is opened, the page runs it, and
 * "follows" the result: it goes to the step and the line of the first failure.
 */
import type { Extension } from '@codemirror/state';
import { batch, computed, effect, signal, untracked } from '@preact/signals';
import { labs as usualLabs } from '../../../labs/index.ts';
import { pathOf } from '../../practice/round/path.ts';
import {
  failedOf,
  isPassed,
  type LabResults,
  type NextThing,
} from '../../practice/round/results.ts';
import { fileOf, hasFeature, isServiceLab, type Lab, moduleOf, RAFT_FILE } from '../../run/lab.ts';
import type { Scenario } from '../../run/scenario.ts';
import { WebGrader } from '../engine/web-grader.ts';
import { changedPaths } from '../files/changes.ts';
import { featureOfLayer, filesWhere, isOfService, isTla } from '../files/file-names.ts';
import { type OpenLab, type PlayedWork, Work } from '../files/work.ts';
import type { LabSiteData, OfferedLab, SourceFiles, WebLabData } from '../lab-site.ts';
import { CodeQuiz } from '../questions/quiz.tsx';
import type { ExampleReport } from '../tla/protocol.ts';
import type { TlaLab } from '../tla/tla-lab.ts';
import { findBadNews } from './bad-news.ts';
import { type LoadedLab, loadLab } from './load-lab.ts';
import { type EditorPlace, firstPlaceIn, namesInTask, placeOf } from './places.ts';

const SERVICE_CONTRACT = 'contract/service.ts';
/** The page always runs a whole lab, and never a selection of its scenarios. */
const IS_WHOLE_LAB = true;

/** A run of the model checker on a TLA+ example of the handout. `report` is `null` until it has ended. */
interface ExampleCheck {
  readonly name: string;
  readonly files: SourceFiles;
  readonly report: ExampleReport | null;
}

export class Workbench {
  readonly site: LabSiteData;
  readonly work: Work;
  readonly grader: WebGrader;
  /** The questions on the student's own code. While they are open, they replace the result. */
  readonly quiz = new CodeQuiz((closed) =>
    this.grader.questions(this.#editable.value, this.lab.value, closed),
  );
  /** The open lab. It is a placeholder until the first {@link begin} has ended. */
  readonly lab = signal(usualLabs[0] as Lab);
  /** The labs of the course that are loaded. They include all labs before the open one. */
  course: readonly Lab[] = [];
  /** The lab that the student has chosen, while its parts load. */
  readonly loading = signal<OfferedLab | null>(null);
  /** The judge and the editor's support for TLA+; `null` unless the open lab is in TLA+. */
  readonly tla = signal<TlaLab | null>(null);
  /** The latest check of an example. */
  readonly checked = signal<ExampleCheck | null>(null);
  /** The number of the handout's step that is shown. */
  readonly step = signal(1);
  /** The files that the step's task names, in its order. They stay while the student types, so that no tab jumps. */
  readonly stepPaths = signal<readonly string[]>([]);
  /** The id of the scenario that the student has picked in the list. Its result replaces the next failure. */
  readonly picked = signal<string | null>(null);
  /** The part of the page that a narrow screen shows. */
  readonly pane = signal<'guide' | 'code' | 'result'>('guide');
  readonly playground = signal<'unused' | 'open' | 'closed'>('unused');
  /** The title of the story that is open. */
  readonly story = signal<string | null>(null);
  /** The answer to the student's last command. */
  readonly message = signal('');
  /** The last request to show a place in the editor. */
  readonly wanted = signal<EditorPlace & { readonly takesFocus: boolean }>({
    path: RAFT_FILE,
    line: null,
    takesFocus: false,
  });
  /**
   * The files that the student can change: all TypeScript files, or in a TLA+ lab that lab's files. The work has a TLA+
   * file only once the student has changed it. Until then, its text comes from the lab's data.
   */
  readonly #editable = computed((): SourceFiles => {
    const [work, originals] = [this.work.files.value, this.#data.value?.tlaFiles ?? {}];
    return this.tla.value === null
      ? filesWhere(work, (path) => !isTla(path))
      : { ...originals, ...filesWhere(work, (path) => path in originals) };
  });
  /** The student's files, and then those of the contract. It includes files without a tab, which can be imported. */
  readonly importable = computed(
    (): SourceFiles => ({ ...this.#editable.value, ...(this.tla.value ? {} : this.site.contract) }),
  );
  /** The files with a tab. Lab 3 hides the skeleton of the Raft, and the other labs hide that of the service. */
  readonly files = computed((): SourceFiles => {
    const isService = isServiceLab(this.lab.value);
    const given = { ...this.site.skeleton, ...this.site.contract };
    // The files that only labs 2F to 2H need have a tab in other labs only if the student has changed them.
    const shown = filesWhere(this.importable.value, (path) => {
      const feature = featureOfLayer(path);
      const isNeeded = feature === null || hasFeature(this.lab.value, feature);
      return isNeeded || this.importable.value[path] !== given[path];
    });
    return filesWhere(shown, (path) => {
      if (isService) return !(path in this.site.skeleton);
      return !isOfService(path) && path !== SERVICE_CONTRACT;
    });
  });
  /** The open file: the wanted one, or the lab's main file if that is gone, for example removed in another tab. */
  readonly path = computed(() => {
    const paths = Object.keys(this.files.value);
    const choices = [this.wanted.value.path, fileOf(this.lab.value), ...paths];
    return choices.find((one) => paths.includes(one)) ?? '';
  });
  /** The name of the handout's example that the open file belongs to, such as `Toy`. */
  readonly example = computed(() => {
    const path = this.path.value;
    return isTla(path) && path !== this.lab.value.file ? path.replace(/\.\w+$/, '') : null;
  });
  /** The grader's results; `null` while they still belong to another lab. */
  readonly results = computed(() => {
    const results = this.grader.results.value;
    return results?.labs.at(-1)?.id === this.lab.value.id ? results : null;
  });
  /** The steps of the handout that have scenarios, each with its scenarios. */
  readonly steps = computed(() => pathOf(this.lab.value, IS_WHOLE_LAB));
  readonly handout = computed(() => this.#data.value?.handout);
  /** True if the code has changed since the scenarios were played. */
  readonly isOutdated = computed(() => {
    const module = moduleOf(this.lab.value);
    const changed = changedPaths(this.#playedFiles.value, this.#editable.value);
    // In a TLA+ lab, only the judged module counts, and not the examples.
    return changed.some((path) => module === null || path === module);
  });
  /** An unsafe or newly failing scenario. */
  readonly badNews = computed(() => {
    const results = this.results.value;
    return results && findBadNews(results, (id) => this.#hasPassed(id, results));
  });
  /** The scenarios that have passed in this visit, since the work was last replaced. */
  readonly #passed = new Set<string>();
  /** The editable files at the start of the last round. */
  readonly #playedFiles = signal<SourceFiles>({});
  /** The whole work at the start of the last round. It is kept as a version when a step passes. */
  #playedWork: PlayedWork = { files: {}, progress: {} };
  readonly #data = signal<WebLabData | null>(null);
  /** Unlike {@link tla}, this stays set while another lab is open, so that its workers are kept. */
  #tla: TlaLab | null = null;
  /** Aborts the running check of an example. */
  #checking = new AbortController();
  /** True while results may move the page. It ends at the first failure, or when the student navigates or types. */
  #isFollowing = true;
  /** The failed scenario that the page has last moved to. */
  #followed: NextThing['grade'] | undefined;

  constructor(site: LabSiteData) {
    this.site = site;
    this.work = new Work(site);
    this.grader = new WebGrader(site);
    effect(() => {
      const results = this.results.value;
      if (results === null) return;
      // With `untracked`, only new results repeat this effect, and not the other signals that these methods read.
      untracked(() => this.#noteProgress(results));
      if (this.#isFollowing) untracked(() => this.#follow(results));
    });
  }

  /** The open lab, as loading needs it. */
  get openLab(): OpenLab {
    const tlaFiles = this.#data.value?.tlaFiles ?? {};
    return { lab: this.lab.value, shown: this.files.value, tlaFiles };
  }

  /** Returns the lab with an id. For an unknown id, returns the lab that was open last, or else the first one. */
  labWith(id: string): OfferedLab {
    const { labs } = this.site;
    const hasOpenLab = this.#data.peek() !== null;
    const last = hasOpenLab ? this.lab.peek().id : this.work.lab;
    const lab = labs.find((one) => one.id === id) ?? labs.find((one) => one.id === last) ?? labs[0];
    if (lab === undefined) throw new Error('the site has no labs');
    return lab;
  }

  /** Plays a lab, and goes to its first step that fails. Rejects if the parts of the lab cannot be loaded. */
  async begin(lab: OfferedLab): Promise<void> {
    this.loading.value = lab;
    try {
      const loaded = await loadLab(this.site, lab.id);
      const tla = moduleOf(loaded.lab) === null ? null : await this.#loadTla();
      // The student may have chosen another lab meanwhile.
      if (this.loading.value === lab) this.#show(loaded, tla);
    } finally {
      if (this.loading.value === lab) this.loading.value = null;
    }
  }

  /** Plays the open lab after the student has loaded, reset or restored the work. That code has passed nothing yet. */
  beginWithOtherCode(): Promise<void> {
    this.grader.stop();
    this.#passed.clear();
    return this.begin(this.lab.value);
  }

  /** Checks the open example, or else plays the lab. */
  run(): void {
    const [name, tla] = [this.example.value, this.tla.value];
    if (name !== null && tla !== null) void this.#check(name, tla);
    else this.#play();
  }

  /** Shows the result of a scenario, and the definition that it judges. */
  pick({ id, definition }: Scenario): void {
    const place = definition === undefined ? null : placeOf(definition, this.#editable.value);
    batch(() => {
      if (place !== null) this.wanted.value = { ...place, takesFocus: false };
      this.quiz.close();
      this.picked.value = id;
      this.pane.value = 'result';
    });
  }

  /** Shows a step of the handout, and the first function or file that its task names. */
  showStep(number: number): void {
    this.#isFollowing = false;
    this.step.value = number;
    this.picked.value = null;
    const html = this.handout.value?.steps[number - 1]?.html ?? '';
    const mine = filesWhere(this.files.value, (path) => !this.isReadOnly(path));
    const places = namesInTask(html).flatMap((name) => placeOf(name, mine) ?? []);
    this.stepPaths.value = places.map(({ path }) => path);
    const [place] = places;
    if (place !== undefined) this.wanted.value = { ...place, takesFocus: false };
  }

  open(place: EditorPlace, takesFocus = true): void {
    this.#isFollowing = false;
    batch(() => {
      this.wanted.value = { ...place, takesFocus };
      this.pane.value = 'code';
    });
  }

  openPlayground(): void {
    if (this.isOutdated.value) this.run();
    this.playground.value = 'open';
  }

  openStory(title: string): void {
    this.story.value = title;
  }

  write(path: string, text: string, tail: number): void {
    if (text === this.files.value[path]) return;
    this.#isFollowing = false;
    this.work.write(path, text, tail);
  }

  /** Tells the student that a part of the page could not be downloaded. `part` begins the sentence: `The hint`. */
  reportOffline(part: string): void {
    this.message.value = `${part} cannot be loaded. Check your connection, and reload the page.`;
  }

  isReadOnly(path: string): boolean {
    return Object.hasOwn(this.site.contract, path);
  }

  /** The editor's support for a file; `undefined` for TypeScript. */
  languageOf(path: string): Extension | undefined {
    return this.tla.peek()?.language(path);
  }

  async #loadTla(): Promise<TlaLab> {
    const { TlaLab } = await import('../tla/tla-lab.ts');
    this.#tla ??= new TlaLab();
    return this.#tla;
  }

  /** Opens a lab whose parts have loaded, and runs it. */
  #show({ lab, course, data, service }: LoadedLab, tla: TlaLab | null): void {
    this.work.lab = lab.id;
    this.course = course;
    batch(() => {
      if (service !== null) this.work.addService(service);
      // Labs 2F and 2G have the feature `steady`, and lab 2H has `disks`. Each feature needs further stubs.
      for (const feature of ['steady', 'disks'] as const)
        if (hasFeature(lab, feature)) this.work.addLayers(feature);
      this.lab.value = lab;
      this.#data.value = data;
      this.tla.value = tla;
      this.showStep(1);
      this.#play();
      // This comes last, because `showStep` ends the following.
      this.#isFollowing = true;
    });
  }

  #play(): void {
    const files = this.#editable.value;
    this.#checking.abort();
    this.quiz.close();
    this.#playedFiles.value = files;
    this.#playedWork = this.work.snapshot();
    this.message.value = '';
    // A check that was still running is now aborted, and will never get its report.
    if (this.checked.value?.report === null) this.checked.value = null;
    void this.grader.play(files, { lab: this.lab.value, course: this.course }, this.tla.value);
  }

  async #check(name: string, tla: TlaLab): Promise<void> {
    this.#checking.abort();
    this.#checking = new AbortController();
    const dropped = this.#checking.signal;
    const files = this.work.files.value;
    this.checked.value = { name, files, report: null };
    const report = await tla.check({ name, files: this.#editable.value }, dropped);
    if (!dropped.aborted) this.checked.value = { name, files, report };
  }

  #noteProgress(results: LabResults): void {
    for (const { id, verdict } of results.grades.values())
      if (verdict === 'passed') this.#passed.add(id);
    for (const part of this.steps.value) {
      const hasPassed = isPassed(part, results);
      const isJudged = hasPassed || failedOf(part, results).length > 0;
      if (part.step === null || !isJudged) continue;
      this.work.noteStep(this.#playedWork, { lab: part.lab, number: part.step.number }, hasPassed);
    }
  }

  /** True if a scenario has passed in this visit, or its whole step in an earlier one. */
  #hasPassed(id: string, { earlier, labs }: LabResults): boolean {
    if (this.#passed.has(id)) return true;
    const steps = [...earlier, ...labs].flatMap((lab) => pathOf(lab, IS_WHOLE_LAB));
    const part = steps.find(({ scenarios }) => scenarios.some((one) => one.id === id));
    if (!part?.step) return false;
    return this.work.steps.hasPassed({ lab: part.lab, number: part.step.number });
  }

  /** Moves the page to the step and the line of the next failure, or to the last step if nothing fails. */
  #follow({ next, problem, isPlaying }: LabResults): void {
    const hasNewFailure = next !== null && next.grade !== this.#followed;
    if (isPlaying && !hasNewFailure) return;
    this.#followed = next?.grade;
    if (problem === null) this.showStep(next?.step?.number ?? this.steps.value.length);
    // An excused run has broken only a harmless rule. A real failure may still replace it, so the page keeps following.
    this.#isFollowing = isPlaying && next?.grade.failure?.isExcused === true;
    const errorText = problem ?? next?.grade.failure?.text ?? '';
    const place = firstPlaceIn(errorText, this.#editable.value);
    if (place !== null) this.wanted.value = { ...place, takesFocus: false };
  }
}

/** The properties of most parts of the page. */
export interface BenchProps {
  readonly bench: Workbench;
}
