/** The parts of the site that are Markdown files of the kit. */
import { readdir } from 'node:fs/promises';
import { basename, join } from 'node:path';
import { allLabs } from '../../../labs/optional.ts';
import { ROOT } from '../../grade/root.ts';
import { kitText } from '../handout/kit-files.ts';
import type { MarkdownPage, SitePart } from './page.ts';

/** The users of a site. Students get no part of the solution. */
export type SiteAudience = 'everybody' | 'students';

interface Guides {
  readonly title: string;
  /** The folder of the pages in the site. */
  readonly path: string;
  /** Markdown files, or folders of them. */
  readonly files: readonly string[];
}

const LABS: Guides = {
  title: 'Labs',
  path: 'labs',
  files: [
    'docs/student-guide.md',
    ...allLabs.map(({ id }) => `labs/${id}/README.md`),
    'labs/2T/README.md',
    'docs/glossary.md',
    'docs/real-cluster.md',
    'docs/trace-format.md',
    'docs/service-trace-format.md',
  ],
};

const TEACHING: Guides = {
  title: 'Teaching',
  path: 'teaching',
  files: [
    'docs/instructor-guide.md',
    'docs/course',
    'docs/handing-out.md',
    'docs/course-file.md',
    'docs/scoring.md',
    'docs/submissions.md',
    'docs/class-options.md',
    'docs/results-folder.md',
    'docs/class-lists.md',
    'docs/gradebooks.md',
    'docs/late-days.md',
    'docs/regrading.md',
    'docs/autograders.md',
    'docs/grading-formats.md',
    'docs/sandbox.md',
    'docs/scaling.md',
  ],
};

const KIT_ITSELF: Guides = {
  title: 'The kit',
  path: 'kit',
  files: [
    'README.md',
    'docs/cli.md',
    'docs/performance.md',
    'docs/figure16.md',
    'docs/limits.md',
    'docs/own-library.md',
    'docs/wasm-protocol.md',
    'docs/architecture.md',
    'docs/contributing.md',
    'docs/mutants.md',
    'docs/wrong-services.md',
  ],
};

const DECISIONS: Guides = { title: 'Decisions', path: 'decisions', files: ['docs/decisions'] };

export function guidesFor(audience: SiteAudience): Promise<readonly SitePart[]> {
  const guides = audience === 'students' ? [LABS] : [LABS, TEACHING, KIT_ITSELF, DECISIONS];
  return Promise.all(guides.map(partOf));
}

async function partOf({ title, path, files }: Guides): Promise<SitePart> {
  const sources = (await Promise.all(files.map(markdownIn))).flat();
  return { title, pages: await Promise.all(sources.map((source) => markdownPage(path, source))) };
}

/** Returns the page for a Markdown file. The first heading becomes the title. */
export async function markdownPage(folder: string, source: string): Promise<MarkdownPage> {
  const text = await kitText(source);
  const [, title = source] = /^# (.+)$/m.exec(text) ?? [];
  return { path: `${folder}/${nameOf(source)}`, title, source };
}

/** `labs/2A/README.md` becomes `2a`, and `docs/decisions/0001-reducer.md` becomes `0001-reducer`. */
function nameOf(source: string): string {
  const name = source.replace(/\/?README\.md$/, '').replace(/\.md$/, '');
  return basename(name).toLowerCase() || 'readme';
}

async function markdownIn(path: string): Promise<readonly string[]> {
  if (path.endsWith('.md')) return [path];
  const names = (await readdir(join(ROOT, path))).filter((name) => name.endsWith('.md'));
  // README.md comes first: it introduces the others.
  return names
    .sort((a, b) => Number(b === 'README.md') - Number(a === 'README.md') || (a < b ? -1 : 1))
    .map((name) => `${path}/${name}`);
}
