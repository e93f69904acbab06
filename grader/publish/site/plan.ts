/** The contents of a site, as plain data that another process can get. */

import { SPEC } from '../../formal/spec-folder.ts';
import { readWeakenings, type Weakening } from '../../formal/tla/tlc/models.ts';
import type { Course } from '../../grade/course/course.ts';
import type { Mutant } from '../../mutants/mutant.ts';
import { mutants } from '../../mutants/mutants.ts';
import type { SiteAudience } from './guides.ts';

export interface SitePlan {
  readonly audience: SiteAudience;
  /** The number of mutants. Default: all. Tests need only some. */
  readonly mutants?: number | undefined;
  /** The number of weakenings. Default: all. */
  readonly weakenings?: number | undefined;
  readonly hasApi: boolean;
  /** The address at which the site is published, for link previews. */
  readonly url?: string | undefined;
  /** The public part of a course, for the lab page and the pages of the scenarios. */
  readonly course?: Course | undefined;
}

/** Leaves out mutants that patch a variant of the reference: each has a twin with the same bug. */
export function mutantsIn(plan: SitePlan): readonly Mutant[] {
  return mutants.filter(({ host }) => host === undefined).slice(0, plan.mutants);
}

export async function weakeningsIn(plan: SitePlan): Promise<readonly Weakening[]> {
  return (await readWeakenings(SPEC)).slice(0, plan.weakenings);
}
