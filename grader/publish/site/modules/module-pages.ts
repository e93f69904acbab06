/** Reads the modules that have a page, and links them to each other and to the reference. */

import type { Weakening } from '../../../formal/tla/tlc/models.ts';
import { definitionsIn } from '../../../viewer/spec/definitions.ts';
import { kitText } from '../../handout/kit-files.ts';
import { chaptersOf, readReference } from '../chapters/chapters.ts';
import type { MadePage, PageHead, SitePage } from '../page.ts';
import { linksToReference, linksToWeakenings } from './definition-links.tsx';
import { modelPage, modulePage } from './module-page.tsx';
import type { TlaModule } from './names.ts';
import { MODEL, readModule } from './read-module.ts';

/** As in `spec/README.md`. */
const READING_ORDER = [
  'Raft',
  'RaftProperties',
  'ReplicatedLog',
  'MCRaft',
  MODEL,
  'weakenings/Weakenings',
];
const EXTENSION_MODULES = ['RaftSteady', 'RaftJoint', 'RaftDisk', 'RaftChunks'];
const PROOF_MODULES = ['Logs', 'Core', 'Proof', 'Link', 'SteadyLink', 'JointLink', 'DiskLink'];
const SERVICE_MODULES = ['AtomicStore', 'Service', 'IdealLog'];

/**
 * Returns the pages of the reading order, the guide to the proof, and the pages of the other modules.
 *
 * @param proof - The guide, which ends the reading order.
 */
export async function modulePages(
  weakenings: readonly Weakening[],
  proof: SitePage,
): Promise<readonly SitePage[]> {
  const ordered = await Promise.all(READING_ORDER.map(readModule));
  const others = await Promise.all(
    [...EXTENSION_MODULES, ...PROOF_MODULES, ...SERVICE_MODULES].map(readModule),
  );
  const modules = [...ordered, ...others];
  const chapters = chaptersOf(await readReference());
  const configuration = await kitText(`spec/${MODEL}.cfg`);
  const makePage = (module: TlaModule, next?: PageHead): MadePage => {
    switch (module.name) {
      case MODEL:
        return modelPage(module, configuration, { modules, next });
      case 'Raft':
        return modulePage(module, {
          modules,
          next,
          links: linksToReference(chapters, actionsIn(module)),
        });
      case 'Weakenings':
        return modulePage(module, { modules, next, links: linksToWeakenings(weakenings) });
      default:
        return modulePage(module, { modules, next, links: [] });
    }
  };
  // Each page links to the next one, so the last is made first.
  const pages: SitePage[] = [proof];
  for (const module of ordered.toReversed()) pages.unshift(makePage(module, pages[0]));
  return [...pages, ...others.map((module) => makePage(module))];
}

/** The definitions that `Next` and `Handle` of `Raft.tla` use. */
function actionsIn({ text }: TlaModule): ReadonlySet<string> {
  const definitions = definitionsIn(text);
  const steps = ['Next', 'Handle'].map((name) => definitions.get(name)?.text).join('\n');
  // Each name that stands before a `(`.
  return new Set(steps.match(/\w+(?=\()/g));
}
