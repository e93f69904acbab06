/** The applications of the site. Each has its own files, and takes seconds to build. */
import { join } from 'node:path';
import { writeWhole } from '../../../base/whole-file.ts';
import { LAB_FILES } from '../../../lab-page/lab-site.ts';
import type { SiteAudience } from '../guides.ts';
import type { SitePlan } from '../plan.ts';
import { addWhole } from '../whole-files.ts';

export interface SiteBundle {
  /** The name of the application, for the message "Making …" that a visitor sees while it is built. */
  readonly title: string;
  /** Its files, and its folders with a `/` at the end. */
  readonly paths: readonly string[];
  readonly audiences: readonly SiteAudience[];
  write(out: string, plan: SitePlan): Promise<unknown>;
}

export const SPEC_PLAYGROUND = 'specification/playground/';

export const BUNDLES: readonly SiteBundle[] = [
  {
    title: 'the playground of the specification',
    paths: [SPEC_PLAYGROUND],
    audiences: ['everybody'],
    async write(out) {
      const { buildSpecPlayground } = await import('../../../viewer/bundles/spec-playground.ts');
      for (const [name, content] of await buildSpecPlayground()) {
        writeWhole(join(out, SPEC_PLAYGROUND, name), content);
      }
    },
  },
  {
    title: 'the lab page',
    paths: [LAB_FILES.page, LAB_FILES.viewer, LAB_FILES.serviceWorker, 'lab/'],
    audiences: ['everybody', 'students'],
    async write(out, { course }) {
      const { buildLabPage } = await import('../labs.ts');
      await addWhole(out, (folder) => buildLabPage(folder, course));
    },
  },
];
