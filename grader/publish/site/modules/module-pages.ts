/** Reads the modules that have a page, and links them to each other and to the reference. */
import { basename } from 'node:path';
import type { Weakening } from '../../../formal/tla/tlc/models.ts';
import { definitionsIn } from '../../../viewer/spec/definitions.ts';
import { kitText } from '../../handout/kit-files.ts';
import { chaptersOf, readReference } from '../chapters/chapters.ts';
import type { MadePage, PageHead, SitePage } from '../page.ts';
import { linksToReference, linksToWeakenings } from './definition-links.tsx';
import { modelPage, modulePage } from './module-page.tsx';
import type { TlaModule } from './names.ts';

const MODEL = 'MCElection';
/** As in `spec/README.md`. */
const READING_ORDER = [
  'Raft',
  'RaftProperties',
  'ReplicatedLog',
  'MCRaft',
  MODEL,
  'weakenings/Weakenings',
];
const PROOF_MODULES = ['Logs', 'Core', 'Proof', 'Link', 'SteadyLink', 'JointLink', 'DiskLink'];
const SERVICE_MODULES = ['AtomicStore', 'Service', 'IdealLog'];

/** The paths of all other modules end in `-tla`, because guides have paths such as `service` and `proof`. */
const PATHS: Readonly<Record<string, string>> = {
  Raft: 'raft',
  RaftProperties: 'raftproperties',
  [MODEL]: 'mcelection-cfg',
};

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
  const others = await Promise.all([...PROOF_MODULES, ...SERVICE_MODULES].map(readModule));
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

/** @param source - The file in `spec/`, without `.tla`. */
async function readModule(source: string): Promise<TlaModule> {
  const name = basename(source);
  const file = `spec/${source}.tla`;
  const path = `specification/${PATHS[name] ?? `${name.toLowerCase()}-tla`}`;
  return { name, file, path, text: await kitText(file) };
}

/** The definitions that `Next` and `Handle` of `Raft.tla` use. */
function actionsIn({ text }: TlaModule): ReadonlySet<string> {
  const definitions = definitionsIn(text);
  const steps = ['Next', 'Handle'].map((name) => definitions.get(name)?.text).join('\n');
  // Each name that stands before a `(`.
  return new Set(steps.match(/\w+(?=\()/g));
}
