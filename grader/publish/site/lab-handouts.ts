/** The handouts of the labs, cut into the sections and steps that the lab page shows beside the editor. */

import { readFile } from 'node:fs/promises';
import { join, posix } from 'node:path';
import MarkdownIt from 'markdown-it';
import { allLabs } from '../../../labs/optional.ts';
import {
  type HandoutRest,
  type HandoutSection,
  scenariosPathOf,
  type WebHandout,
} from '../../lab-page/lab-site.ts';
import type { FileMap } from '../../output/folder.ts';
import { inLanguage } from '../../run/in-language.ts';
import { ROOT } from '../../sandbox/root.ts';
import { kitText } from '../handout/kit-files.ts';
import { relinked } from '../handout/links.ts';
import { guidesFor } from './guides.ts';
import { guideHtml } from './html/guide-html.ts';

const STEP = /^Step \d+: /;

const markdown = new MarkdownIt({ html: true });
/** The path from the lab page to the site's root. It is empty, because the page lies there. */
const TO_ROOT = '';
const render = (text: string): string => guideHtml(markdown.render(text), TO_ROOT);

/** Returns the handouts and their other sections by the ids of their labs, and their pictures by their paths in the site. */
export async function webHandouts(): Promise<{
  readonly handouts: Readonly<Record<string, WebHandout>>;
  readonly sections: Readonly<Record<string, HandoutRest>>;
  readonly pictures: FileMap;
}> {
  const pages = (await guidesFor('students')).flatMap((part) => part.pages);
  const addressOf = (source: string): string | undefined =>
    pages.find((page) => 'source' in page && page.source === source)?.path.concat('.html');
  const handouts: Record<string, WebHandout> = {};
  const sections: Record<string, HandoutRest> = {};
  // The file of each picture, by its address. `relinked` fills it below, as it meets the pictures.
  const sources = new Map<string, string>();
  for (const { id } of allLabs) {
    const source = `labs/${id}/README.md`;
    const page = inLanguage(await kitText(source), 'typescript');
    const text = relinked(page, source, (file, isPicture) => {
      if (file === `labs/${id}/lab.ts`) return `${scenariosPathOf(id)}.html`;
      if (!isPicture) return addressOf(file);
      const address = `lab/${posix.basename(file)}`;
      sources.set(address, file);
      return address;
    });
    const { steps, ...rest } = partsOf(text);
    handouts[id] = { address: addressOf(source) ?? '', steps };
    sections[id] = rest;
  }
  const pictures = new Map<string, Uint8Array>();
  for (const [address, file] of sources) pictures.set(address, await readFile(join(ROOT, file)));
  return { handouts, sections, pictures };
}

/** Cuts a handout, without its title, into the introduction, the steps, and the sections that have no steps. */
function partsOf(text: string): Pick<WebHandout, 'steps'> & HandoutRest {
  const [introduction = '', ...sections] = text.replace(/^# .*/, '').split(/^## /m);
  const stepsIn = (section: string): readonly string[] =>
    section.split(/^### /m).filter((part) => STEP.test(part));
  return {
    introduction: render(introduction),
    steps: sections.flatMap(stepsIn).map(sectionOf),
    sections: sections.filter((section) => stepsIn(section).length === 0).map(sectionOf),
  };
}

/** @param text - It begins with the text of its heading. */
function sectionOf(text: string): HandoutSection {
  const [heading = '', ...lines] = text.split('\n');
  return { title: heading.replace(STEP, ''), html: render(lines.join('\n')) };
}
