/** The model solutions: the skeleton with the changes in `solutions/`, lab by lab. */
import { existsSync } from 'node:fs';
import { join } from 'node:path';
import { labs } from '../../../labs/index.ts';
import type { LabId } from '../../../skeleton/contract/index.ts';
import { filesOf } from '../files.ts';
import { KIT, kitText } from '../kit-files.ts';
import { bodyOf, parseChapter, type SkeletonChapter, withChanges } from './chapter.ts';
import { importsFor } from './imports.ts';

/** The labs that have a model solution, in their order. */
export function solvedLabs(): readonly LabId[] {
  return labs.map(({ id }) => id).filter((id) => existsSync(join(KIT, 'solutions', id)));
}

/** Returns all files of `skeleton/`, with one of {@link solvedLabs} and the labs before it solved, and a README. */
export async function solutionFiles(lab: LabId): Promise<ReadonlyMap<string, string>> {
  const solved = solvedLabs().slice(0, solvedLabs().indexOf(lab) + 1);
  const files = new Map<string, string>();
  for (const name of await filesOf(join(KIT, 'skeleton'))) {
    if (/\.(ts|tla)$/.test(name)) files.set(name, await kitText(`skeleton/${name}`));
  }
  const chapters = await solvedChapters(solved);
  // A chapter can import what a solution has added to another one.
  for (const [name, chapter] of chapters) files.set(name, bodyOf(chapter, solved));
  for (const [name, chapter] of chapters) {
    const body = bodyOf(chapter, solved);
    files.set(name, `${chapter.header}${importsFor(body, modulesFor(name, files))}\n${body}`);
  }
  return files.set('README.md', readme(lab));
}

/** Returns the files that the labs change, by their names. */
async function solvedChapters(
  solved: readonly LabId[],
): Promise<ReadonlyMap<string, SkeletonChapter>> {
  const chapters = new Map<string, SkeletonChapter>();
  for (const lab of solved) {
    for (const name of await filesOf(join(KIT, 'solutions', lab))) {
      if (!name.endsWith('.ts')) continue;
      const before = chapters.get(name) ?? parseChapter(await kitText(`skeleton/${name}`));
      chapters.set(name, withChanges(before, await kitText(`solutions/${lab}/${name}`)));
    }
  }
  return chapters;
}

/** Returns the modules that a file can import. The contract is one module. */
function modulesFor(file: string, files: ReadonlyMap<string, string>): ReadonlyMap<string, string> {
  const modules = new Map<string, string>();
  for (const [name, text] of files) {
    if (name === file || name.includes('.test')) continue;
    const path = name.startsWith('contract/') ? 'contract/index.ts' : name;
    modules.set(path, `${modules.get(path) ?? ''}${text}`);
  }
  return modules;
}

function readme(lab: LabId): string {
  return `# A model solution up to lab ${lab}

This is the skeleton with all labs up to ${lab} solved. The later labs are still yours to write. Compare it with your
own Raft, or build the next lab on it. Start reading at \`raft.ts\`.

To build on it, put this folder next to your labs' folder, as \`solution-${lab}\`. Then run these commands in your labs'
folder. The first one keeps all your work, in \`../my-${lab}\`:

    mv skeleton ../my-${lab}
    mv ../solution-${lab} skeleton
    npx raft-lab lab ${lab}

Copy your own tests, your \`Specify.tla\` of lab 2S, and the line \`Hours:\` of \`raft.ts\` back from there. Leave your old
Raft outside the labs' folder, because a submission must have only one Raft.

In the browser, first download your work under "My work". Then load a zip of this folder there.
`;
}
