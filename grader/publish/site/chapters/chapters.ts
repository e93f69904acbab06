/** The chapters of the reference: its code, the specification, and what goes wrong without each rule. */
import { readFile } from 'node:fs/promises';
import { join } from 'node:path';
import type { Mutant } from '../../../mutants/mutant.ts';
import { listFolder } from '../../../sandbox/files/list-folder.ts';
import { ROOT } from '../../../sandbox/root.ts';
import { kitText } from '../../handout/kit-files.ts';
import { markdownPage } from '../guides.ts';
import type { TlaModule } from '../modules/names.ts';
import { readModule } from '../modules/read-module.ts';
import type { SitePart } from '../page.ts';
import { awaitedFinding } from '../slow/awaited.tsx';
import { chapterPage } from './chapter-page.tsx';
import { lemmaUsesIn } from './lemmas.ts';
import { type Chapter, readChapter } from './source.ts';
import { changesOf, type MutantChange } from './without.ts';

const [EXTENSIONS, DISK, FLOW] = ['extensions/', 'disk/', 'flow/'];

/** The source code of the reference Raft, by file name. */
export async function readReference(): Promise<ReadonlyMap<string, string>> {
  const folder = join(ROOT, 'reference');
  const listed = ['', EXTENSIONS, DISK, FLOW].map(async (part) =>
    (await listFolder(join(folder, part))).map((name) => `${part}${name}`),
  );
  const files = (await Promise.all(listed))
    .flat()
    .filter((name) => isSource(name) && name !== 'kv.ts');
  const texts = files.map(async (file) => [file, await readFile(join(folder, file), 'utf8')]);
  return new Map((await Promise.all(texts)) as [string, string][]);
}

/**
 * Builds the chapter pages. The text about each mutant's runs is slow to make, so the pages get a placeholder for it.
 */
export async function reference(mutants: readonly Mutant[]): Promise<SitePart> {
  const texts = await readReference();
  const plain = await readModules('Raft');
  const extended = await readModules('RaftSteady', 'RaftJoint', 'RaftDisk');
  const chunks = await readModules('Raft', 'RaftChunks');
  const lemmas = lemmaUsesIn(await kitText('spec/proof.md'));
  const all = mutants.map((mutant) => ({
    mutant,
    changes: shownChanges(mutant, texts),
    finding: awaitedFinding(`mutants/${mutant.id}`),
  }));
  const modulesOf = ({ file }: Chapter): readonly TlaModule[] => {
    if (file.startsWith(FLOW)) return chunks;
    const isInSubfolder = file.includes('/');
    return isInSubfolder ? extended : plain;
  };
  const chapters = chaptersOf(texts);
  const pages = chapters.map((chapter, at) =>
    chapterPage({ chapter, modules: modulesOf(chapter), lemmas, all, next: chapters[at + 1] }),
  );
  const differences = await markdownPage('reference', 'reference/README.md');
  return {
    title: 'The reference',
    pages: [...pages, { ...differences, path: 'reference/differences' }],
  };
}

function readModules(...names: readonly string[]): Promise<readonly TlaModule[]> {
  return Promise.all(names.map(readModule));
}

/**
 * Returns a mutant's changes, beginning with the one at which the page shows the mutant.
 *
 * A mutant of labs 2F to 2H can also change the basic chapters, whose readers do not know those labs yet. So its change
 * in the most advanced chapter comes first.
 */
export function shownChanges(
  mutant: Mutant,
  texts: ReadonlyMap<string, string>,
): readonly MutantChange[] {
  const changes = changesOf(mutant, texts);
  if (!['2F', '2G', '2H'].includes(mutant.lab)) return changes;
  // A more advanced chapter has a higher rank. The basic chapters have -1.
  const rank = ({ file }: MutantChange): number =>
    ['configuration.ts', EXTENSIONS, DISK].findIndex((start) => file.startsWith(start));
  return changes.toSorted((one, other) => rank(other) - rank(one));
}

/** Reads files as chapters, in the order for a reader. */
export function chaptersOf(texts: ReadonlyMap<string, string>): readonly Chapter[] {
  return [...texts].map(([file, text]) => readChapter(file, text)).sort(inOrder);
}

export function isSource(name: string): boolean {
  return name.endsWith('.ts') && !/\.test(-helper)?\.ts$/.test(name);
}

/** `raft.ts` or `kv.ts` is the introduction. Helper files have no chapter number and come last. */
function inOrder(one: Chapter, other: Chapter): number {
  const keyOf = ({ file, place }: Chapter): string => {
    // This file introduces the extensions and has no number. Its key sorts between chapters 9 and 10.
    if (file === `${EXTENSIONS}index.ts`) return 'Chapter 9, and then';
    // The empty key sorts first, and `Helper` sorts after `Chapter`.
    if (file === 'raft.ts' || file === 'kv.ts') return '';
    return place === '' ? `Helper ${file}` : place;
  };
  return keyOf(one).localeCompare(keyOf(other), 'en', { numeric: true });
}
