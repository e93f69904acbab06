/** The parts of the site that are Markdown files of the kit. */
import { basename, join } from 'node:path';
import { allLabs } from '../../../labs/optional.ts';
import { listFolder } from '../../sandbox/files/list-folder.ts';
import { ROOT } from '../../sandbox/root.ts';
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
    ...inDocs('students', 'start student-guide troubleshooting questions'),
    ...allLabs.map(({ id }) => `labs/${id}/README.md`),
    'labs/2T/README.md',
    ...inDocs('students', 'words language-notes grader-accepts real-cluster'),
    ...inDocs('look-up', 'glossary built-ins search real-cluster trace-format'),
  ],
};

const TEACHING: Guides = {
  title: 'Teaching',
  path: 'teaching',
  files: [
    ...inDocs('teachers', 'instructor-guide course handing-out course-file scoring submissions'),
    ...inDocs('teachers', 'class-grading gradebooks late-days repositories autograders'),
    ...inDocs('teachers', 'sandbox scaling'),
    ...inDocs('look-up', 'rules grading-formats'),
  ],
};

const KIT_ITSELF: Guides = {
  title: 'The kit',
  path: 'kit',
  files: [
    'README.md',
    'docs',
    ...inDocs('look-up', 'cli limits performance library own-library wasm-protocol'),
    ...inDocs('examples', 'figure16'),
    'docs/contributors',
    'grader/mutants/catalogues',
  ],
};

const DECISIONS: Guides = {
  title: 'Decisions',
  path: 'decisions',
  files: ['docs/contributors/decisions'],
};

/** @param names - The names of pages, separated by spaces. */
function inDocs(folder: string, names: string): readonly string[] {
  return names.split(' ').map((name) => `docs/${folder}/${name}.md`);
}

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
  return { path: `${folder}/${RENAMED.get(source) ?? nameOf(source)}`, title, source };
}

/** The names of the pages whose file has the same name as another one in their part of the site. */
const RENAMED = new Map([['docs/look-up/real-cluster.md', 'real-cluster-details']]);

/** `labs/2A/README.md` becomes `2a`, and `docs/look-up/limits.md` becomes `limits`. */
function nameOf(source: string): string {
  const name = source.replace(/\/?README\.md$/, '').replace(/\.md$/, '');
  return basename(name).toLowerCase() || 'readme';
}

async function markdownIn(path: string): Promise<readonly string[]> {
  if (path.endsWith('.md')) return [path];
  const names = (await listFolder(join(ROOT, path))).filter((name) => name.endsWith('.md'));
  // README.md comes first: it introduces the others.
  const readme = names.filter((name) => name === 'README.md');
  const others = names.filter((name) => name !== 'README.md').sort();
  return [...readme, ...others].map((name) => `${path}/${name}`);
}
