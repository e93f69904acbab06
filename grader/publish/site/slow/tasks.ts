/**
 * Divides the making of a site into tasks. They are independent, so they can run in any order.
 *
 * A whole site does all of `tasksOf`. A "draft", which `--serve` shows, begins with `HOME` and `DRAFT`. It does another
 * task only when a browser asks for one of that task's paths.
 */
import { mutantsIn, type SitePlan, weakeningsIn } from '../plan.ts';
import type { PagesExtent } from '../site.ts';
import { findingAddress } from './awaited.tsx';
import { BUNDLES } from './bundles.ts';

/** The work of a task, see `worker.ts`. */
export type SiteWork =
  | { readonly makes: 'pages'; readonly extent: PagesExtent }
  | { readonly makes: 'weakenings' }
  | { readonly makes: 'bundle' | 'mutant'; readonly name: string };

export interface SiteTask {
  readonly work: SiteWork;
  /** The name of the task, for the message "Making …" that a visitor sees while it runs. */
  readonly title: string;
  /** The files that a draft of the site lacks until this task is done. A folder has a `/` at the end. */
  readonly paths: readonly string[];
}

/** A draft begins with these two tasks. A whole site needs neither. */
export const HOME: SiteTask = {
  work: { makes: 'pages', extent: 'home' },
  title: 'the home page',
  paths: [],
};
export const DRAFT: SiteTask = {
  work: { makes: 'pages', extent: 'draft' },
  title: 'the pages',
  paths: [],
};

/** Returns the tasks of a whole site. The long ones come first, so that no core is idle at the end. */
export async function tasksOf(plan: SitePlan): Promise<readonly SiteTask[]> {
  const pages: SiteTask = {
    work: { makes: 'pages', extent: 'all' },
    title: plan.hasApi ? 'the scenarios and the API reference' : 'the scenarios',
    paths: ['scenarios/', ...(plan.hasApi ? ['modules.html', 'api/'] : [])],
  };
  const bundles = BUNDLES.filter(({ audiences }) => audiences.includes(plan.audience)).map(
    ({ title, paths }): SiteTask => ({ work: { makes: 'bundle', name: title }, title, paths }),
  );
  if (plan.audience === 'students') return [pages, ...bundles];
  const weakenings: SiteTask = {
    work: { makes: 'weakenings' },
    title: 'the counterexamples',
    paths: (await weakeningsIn(plan)).flatMap(({ name }) => pathsOf(`without/${name}`)),
  };
  const mutants = mutantsIn(plan).map(
    ({ id }): SiteTask => ({
      work: { makes: 'mutant', name: id },
      title: `the runs of ${id}`,
      paths: [...pathsOf(`mutants/${id}`), `runs/mutants/${id}-loss.html`],
    }),
  );
  return [weakenings, pages, ...bundles, ...mutants];
}

/** Returns the paths for a mutant or a weakening: the text about its failure, and the page of its run. */
function pathsOf(mistake: string): readonly string[] {
  return [findingAddress(mistake), `runs/${mistake}.html`];
}

/** True if a task makes this file, or a folder that contains it. */
export function makesPath({ paths }: SiteTask, path: string): boolean {
  return paths.some((made) => (made.endsWith('/') ? path.startsWith(made) : path === made));
}
