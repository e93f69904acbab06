/** Makes the whole site, for students or for everybody. */

import { KIT } from '../handout/kit-files.ts';
import { type Leak, leaksIn } from '../handout/leaks.ts';
import { reference } from './chapters/chapters.ts';
import { guidesFor, type SiteAudience } from './guides.ts';
import { homeFor } from './home.tsx';
import { buildSite } from './site.ts';
import { specification } from './specification.tsx';
import { storiesFor } from './stories.tsx';

interface SiteOptions {
  /** The number of mutants. Default: all. Tests need only some. */
  readonly mutants?: number;
  /** The number of weakenings. Default: all. */
  readonly weakenings?: number;
  /** Default: true. Students never get the API. */
  readonly hasApi?: boolean;
  /** Called before each slow step. */
  readonly onProgress?: (text: string) => void;
}

/**
 * Writes the site into a new folder. For a student site, returns any places that leak the solution. The full site may
 * contain the solution, so its list is always empty.
 */
export async function makeSite(
  out: string,
  audience: SiteAudience,
  { mutants, weakenings, hasApi = true, onProgress = () => {} }: SiteOptions = {},
): Promise<readonly Leak[]> {
  const isForStudents = audience === 'students';
  const parts = [
    ...(isForStudents ? [] : [await reference(out, onProgress, mutants)]),
    await storiesFor(audience, out),
    ...(isForStudents ? [] : [await specification(out, onProgress, weakenings)]),
    ...(await guidesFor(audience)),
  ];
  await buildSite(out, { home: homeFor(audience), parts, hasApi: hasApi && !isForStudents });
  return isForStudents ? await leaksIn(out, KIT) : [];
}
