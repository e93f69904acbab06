/** The addresses of the site's pages. */
import { type Application, type Reflection, StructureRouter } from 'typedoc';
import type { SitePage } from './page.ts';

/** Returns a router that puts the pages of the site at their paths, and the API into `api/`. */
export function routerFor(
  documents: ReadonlyMap<Reflection, SitePage>,
): new (
  application: Application,
) => StructureRouter {
  return class extends StructureRouter {
    protected override getIdealBaseName(reflection: Reflection): string {
      return documents.get(reflection)?.path ?? `api/${super.getIdealBaseName(reflection)}`;
    }
  };
}
