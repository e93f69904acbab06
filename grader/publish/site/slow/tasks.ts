/** Divides a site into tasks. They are independent, so they can run in any order, or only when they are needed. */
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
  /** Its name in "Making …". */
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

function pathsOf(mistake: string): readonly string[] {
  return [findingAddress(mistake), `runs/${mistake}.html`];
}

export function makesPath({ paths }: SiteTask, path: string): boolean {
  return paths.some((own) => (own.endsWith('/') ? path.startsWith(own) : path === own));
}
