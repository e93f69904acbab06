/** The state of the lab page: the lab, the step, the open file and the scenario that the student looks at. */
import { batch, computed, effect, signal, untracked } from '@preact/signals';
import { labs } from '../../../labs/index.ts';
import { applyCourse } from '../../course/apply.ts';
import { pathOf } from '../../round/path.ts';
import type { LabResults } from '../../round/results.ts';
import type { Lab } from '../../run/lab.ts';
import { WebGrader } from '../engine/web-grader.ts';
import { Work } from '../files/work.ts';
import { type LabSiteData, MAIN_FILE, type SourceFiles } from '../lab-site.ts';
import { type EditorPlace, firstPlaceIn, placeOf } from './places.ts';

/** The labs of the course that this site has handouts for. */
export function labsOf({ handouts, course }: LabSiteData): readonly Lab[] {
  return (course === undefined ? labs : applyCourse(course, labs)).filter(
    ({ id }) => id in handouts,
  );
}

export class Workbench {
  readonly site: LabSiteData;
  readonly work: Work;
  readonly grader: WebGrader;
  readonly lab;
  /** The number of the handout's step that is shown. */
  readonly step = signal(1);
  /** The id of the scenario that the student has chosen in place of the next thing. */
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
    path: MAIN_FILE,
    line: null,
    takesFocus: false,
  });
  /** The student's files, and then those of the contract. */
  readonly files = computed(
    (): SourceFiles => ({ ...this.work.files.value, ...this.site.contract }),
  );
  /** The open file. Another tab of the browser may have removed the wanted one. */
  readonly path = computed(() => {
    const paths = Object.keys(this.files.value);
    return [this.wanted.value.path, MAIN_FILE, ...paths].find((one) => paths.includes(one)) ?? '';
  });
  readonly results = computed(() => {
    const results = this.grader.results.value;
    return results?.labs.at(-1)?.id === this.lab.value.id ? results : null;
  });
  readonly steps = computed(() => pathOf(this.lab.value, true));
  readonly handout = computed(() => this.site.handouts[this.lab.value.id]);
  /** True if the code has changed since the scenarios were played. */
  readonly isOutdated = computed(() => this.#played.value !== this.work.files.value);
  readonly #played = signal<SourceFiles | null>(null);
  /** True until the first result has said where the student is, or the student has gone somewhere. */
  #isFollowing = true;

  /** @param wanted - The id of a lab. If the site has no such lab, the student continues with the last one. */
  constructor(site: LabSiteData, wanted: string) {
    this.site = site;
    this.work = new Work(site);
    this.grader = new WebGrader(site, labsOf(site));
    const lab = this.labWith(wanted) ?? this.labWith(this.work.lab) ?? labsOf(site)[0];
    if (lab === undefined) throw new Error('the site has no labs');
    this.lab = signal(lab);
    this.begin(lab);
    effect(() => {
      const results = this.results.value;
      if (results !== null && this.#isFollowing) untracked(() => this.#follow(results));
    });
  }

  labWith(id: string | null): Lab | undefined {
    return labsOf(this.site).find((lab) => lab.id === id);
  }

  /** Plays a lab, and goes to its first step that fails. */
  begin(lab: Lab): void {
    this.work.lab = lab.id;
    batch(() => {
      this.lab.value = lab;
      this.showStep(1);
      this.run();
      this.#isFollowing = true;
    });
  }

  run(): void {
    const files = this.work.files.value;
    this.#played.value = files;
    this.message.value = '';
    void this.grader.play(files, this.lab.value);
  }

  /** Shows a step of the handout, and the first function or file that it names. */
  showStep(number: number): void {
    this.#isFollowing = false;
    this.step.value = number;
    this.picked.value = null;
    const html = this.handout.value?.steps[number - 1]?.html ?? '';
    const names = new DOMParser().parseFromString(html, 'text/html').querySelectorAll('code');
    const [place] = [...names].flatMap(
      (name) => placeOf(name.textContent, this.work.files.value) ?? [],
    );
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

  write(path: string, text: string): void {
    if (text === this.files.value[path]) return;
    this.#isFollowing = false;
    this.work.write(path, text);
  }

  /** @param part - The name of a part of the page that loads late. */
  reportOffline(part: string): void {
    this.message.value = `${part} cannot be loaded. Check your connection, and reload the page.`;
  }

  isReadOnly(path: string): boolean {
    return Object.hasOwn(this.site.contract, path);
  }

  #follow({ next, problem, isPlaying }: LabResults): void {
    if (next === null && isPlaying) return;
    if (problem === null) this.showStep(next?.step?.number ?? this.steps.value.length);
    this.#isFollowing = false;
    const place = firstPlaceIn(problem ?? next?.grade.failure?.text ?? '', this.work.files.value);
    if (place !== null) this.wanted.value = { ...place, takesFocus: false };
  }
}

/** The properties of most parts of the page. */
export interface BenchProps {
  readonly bench: Workbench;
}
