/** The chapters of the reference service, with the wrong services beside the lines that they change. */
import { basename, join } from 'node:path';
import type { Mutant } from '../../../mutants/mutant.ts';
import { wrongServices } from '../../../mutants/services.ts';
import { listFolder } from '../../../sandbox/files/list-folder.ts';
import { ROOT } from '../../../sandbox/root.ts';
import { kitText } from '../../handout/kit-files.ts';
import { readModule } from '../modules/read-module.ts';
import type { SitePart } from '../page.ts';
import { chapterPage } from './chapter-page.tsx';
import { chaptersOf, isSource } from './chapters.ts';
import { changesOf } from './without.ts';

export async function referenceService(): Promise<SitePart> {
  const texts = await readService();
  const modules = [await readModule('Service')];
  // Some wrong services change code that only the solution of an earlier lab has.
  const fitting = wrongServices.filter(({ edits }) =>
    edits.every(({ file, find }) => texts.get(file)?.includes(find)),
  );
  const all = fitting.map((mutant) => ({
    mutant,
    changes: changesOf(mutant, texts),
    finding: commandFor(mutant),
  }));
  const chapters = chaptersOf(texts);
  const pages = chapters.map((chapter, at) => ({
    ...chapterPage({ chapter, modules, lemmas: [], all, next: chapters[at + 1] }),
    path: `service/${basename(chapter.file, '.ts')}`,
  }));
  return { title: 'The service', pages };
}

/** The source code of the reference service, by its path in `reference/`. */
async function readService(): Promise<ReadonlyMap<string, string>> {
  const names = (await listFolder(join(ROOT, 'reference/service'))).filter(isSource);
  const files = ['kv.ts', ...names.map((name) => `service/${name}`)];
  const texts = files.map(async (file) => [file, await kitText(`reference/${file}`)] as const);
  return new Map(await Promise.all(texts));
}

function commandFor({ id, lab, source }: Mutant) {
  return (
    <p>
      Lab {lab} catches it: <code>npx raft-lab mutants --mutant {id}</code>{' '}
      <small>Source: {source}</small>
    </p>
  );
}
