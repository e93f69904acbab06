/**
 * Makes the site on all cores. The work is divided into tasks (`slow/tasks.ts`), which run in a pool of processes.
 *
 * - A whole site does all tasks.
 * - A "draft" is for `--serve`. It begins with the quick pages, and does a slow task when a browser asks for its
 *   result.
 *
 * Some tasks write files. Others also return "findings": the HTML that says what goes wrong with a mutant or a weakened
 * specification. The pages have placeholders for the findings, which `finish` fills.
 */
import { existsSync } from 'node:fs';
import { readFile } from 'node:fs/promises';
import { join, resolve } from 'node:path';
import { writeWhole } from '../../base/whole-file.ts';
import { defaultJobs } from '../../sandbox/process/capacity.ts';
import { TaskProcess } from '../../sandbox/process/task-process.ts';
import { WorkQueue } from '../../sandbox/process/work-queue.ts';
import { ROOT } from '../../sandbox/root.ts';
import { filesOf } from '../handout/files.ts';
import { type Leak, leaksIn } from '../handout/leaks.ts';
import type { SiteAudience } from './guides.ts';
import type { SitePlan } from './plan.ts';
import { type Findings, findingAddress, withFindings } from './slow/awaited.tsx';
import { type SiteProcess, siteProgram } from './slow/site-process.ts';
import { DRAFT, HOME, makesPath, type SiteTask, tasksOf } from './slow/tasks.ts';

export interface SiteOptions extends Partial<Omit<SitePlan, 'audience'>> {
  /** The number of processes. Default: {@link defaultJobs}. */
  readonly jobs?: number | undefined;
}

/** An address of a draft that needs a task. */
export interface SlowAddress {
  /** The name of the task, for the message "Making …" that a visitor sees while it runs. */
  readonly title: string;
  /** True once the task has ended, also with an error. */
  readonly isReady: boolean;
  /** Waits for the task. Returns the HTML of a finding, or `null` for a file in the site's folder. */
  content(): Promise<string | null>;
}

/** Writes a whole site into a new folder. Returns the same as {@link SiteMaker.finish}. */
export async function makeSite(
  out: string,
  audience: SiteAudience,
  options: SiteOptions = {},
): Promise<readonly Leak[]> {
  return (await SiteMaker.open(out, audience, options)).finish();
}

export class SiteMaker {
  readonly #out: string;
  readonly #plan: SitePlan;
  readonly #tasks: readonly SiteTask[];
  readonly #queue: WorkQueue<SiteProcess>;
  readonly #started = new Map<SiteTask, Promise<Findings>>();
  readonly #ended = new Set<SiteTask>();

  static async open(
    out: string,
    audience: SiteAudience,
    { jobs = defaultJobs(), hasApi = true, ...options }: SiteOptions = {},
  ): Promise<SiteMaker> {
    const plan = { ...options, audience, hasApi: hasApi && audience !== 'students' };
    const [tasks, program] = await Promise.all([tasksOf(plan), siteProgram()]);
    const queue = new WorkQueue<SiteProcess>({
      size: jobs,
      open: () => new TaskProcess({ args: [program] }),
      close: (worker) => worker.close(),
    });
    return new SiteMaker(resolve(out), plan, tasks, queue);
  }

  private constructor(
    out: string,
    plan: SitePlan,
    tasks: readonly SiteTask[],
    queue: WorkQueue<SiteProcess>,
  ) {
    this.#out = out;
    this.#plan = plan;
    this.#tasks = tasks;
    this.#queue = queue;
  }

  /**
   * Writes the home page, and starts on the other pages of a draft. The processes run until {@link finish} or
   * {@link close}.
   */
  async draft(): Promise<void> {
    await this.#startUrgently(HOME);
    void this.#startUrgently(DRAFT);
  }

  /** Starts the task that a path of a draft needs. Returns `null` if it needs none. */
  demand(path: string): SlowAddress | null {
    const taskOfPath = this.#tasks.find((task) => makesPath(task, path));
    if (taskOfPath === undefined && existsSync(join(this.#out, path))) return null;
    // Any other missing file may be a page that the draft has not written yet.
    const task = taskOfPath ?? DRAFT;
    const done = this.#startUrgently(task);
    const content = async (): Promise<string | null> => {
      for (const [name, html] of Object.entries(await done)) {
        if (findingAddress(name) === path) return html;
      }
      return null;
    };
    return { title: task.title, isReady: this.#ended.has(task), content };
  }

  /**
   * Does all remaining tasks, and ends the processes. For a student site, returns any places that leak the solution. The
   * full site may contain the solution, so its list is always empty.
   */
  async finish(onProgress?: (done: number, all: number) => void): Promise<readonly Leak[]> {
    let done = 0;
    const all = await this.#queue
      .all(this.#tasks, async (task, worker) => {
        const findings = await this.#performOnce(task, worker);
        done += 1;
        onProgress?.(done, this.#tasks.length);
        return findings;
      })
      .finally(() => this.close());
    await addFindings(this.#out, Object.assign({}, ...all));
    return this.#plan.audience === 'students' ? leaksIn(this.#out, ROOT) : [];
  }

  close(): Promise<void> {
    return this.#queue.close();
  }

  /** Queues a task ahead of all that wait, unless it has already started. */
  #startUrgently(task: SiteTask): Promise<Findings> {
    const done =
      this.#started.get(task) ??
      this.#queue.run((worker) => this.#performOnce(task, worker), { urgent: true });
    // Avoids an unhandled rejection if nobody waits for the task. Those who do wait still get the error.
    done.catch(() => {});
    return done;
  }

  /** Does a task in a worker. If the task has already started, it returns that result instead. */
  #performOnce(task: SiteTask, worker: SiteProcess): Promise<Findings> {
    const started = this.#started.get(task);
    if (started !== undefined) return started;
    // The final pages replace those of a draft, so they must come second.
    const draft = task.work.makes === 'pages' ? this.#started.get(DRAFT) : null;
    const done = Promise.resolve(draft)
      .then(() => {
        // The counterexamples depend on everything that the checker has seen in its process (`slow/record.ts`). So
        // end the process, and `ask` starts a new one.
        if (task.work.makes === 'weakenings') worker.close();
        return worker.ask({ out: this.#out, plan: this.#plan, work: task.work });
      })
      .finally(() => this.#ended.add(task));
    this.#started.set(task, done);
    return done;
  }
}

/** Fills the placeholders in all pages of the site. */
async function addFindings(out: string, findings: Findings): Promise<void> {
  for (const path of await filesOf(out)) {
    if (!path.endsWith('.html')) continue;
    const page = await readFile(join(out, path), 'utf8');
    const whole = withFindings(page, findings);
    if (whole !== page) writeWhole(join(out, path), whole);
  }
}
