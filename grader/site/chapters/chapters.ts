/** The chapters of the reference: its code, the specification, and what goes wrong without each rule. */
import { readdir, readFile } from 'node:fs/promises';
import { join } from 'node:path';
import { sourceHash } from '../../grade/source-hash.ts';
import { KIT, kitText } from '../../handout/kit-files.ts';
import { mutants } from '../../mutants/mutants.ts';
import { definitionsIn } from '../../viewer/spec/definitions.ts';
import { kept } from '../kept.ts';
import type { SitePart } from '../page.ts';
import { writeRecording } from '../recordings.ts';
import { mutantFinding } from '../slow/findings.tsx';
import { chapterPage, type Without } from './chapter-page.tsx';
import { flightOfMutant, lossOf, type MutantRun, runOf } from './runs.ts';
import { type Chapter, readChapter } from './source.ts';
import { changesOf } from './without.ts';

/** The sources that decide how a mutant fails. docs/mutants.md names the scenarios that find it. */
const ENGINE = [
  ...['reference', 'labs', 'grader/mutants', 'grader/run', 'grader/sim', 'grader/checkers'],
  ...['grader/explore', 'grader/trace', 'grader/sandbox', 'skeleton/contract'],
  ...['grader/site/chapters/runs.ts', 'docs/mutants.md'],
];

/** The source code of the reference, by file name. */
export async function readReference(): Promise<ReadonlyMap<string, string>> {
  const folder = join(KIT, 'reference');
  const files = (await readdir(folder)).filter((name) => !/\.test(-helper)?\.ts$/.test(name));
  const texts = files.map(async (file) => [file, await readFile(join(folder, file), 'utf8')]);
  return new Map((await Promise.all(texts)) as [string, string][]);
}

/** Builds the chapter pages with all mutants, or the first `limit`, and writes their recorded runs into the site. */
export async function reference(
  out: string,
  onProgress: (text: string) => void,
  limit?: number,
): Promise<SitePart> {
  const texts = await readReference();
  const specification = definitionsIn(await kitText('spec/Raft.tla'));
  const hash = await sourceHash(ENGINE);
  const all: Without[] = [];
  // Skips mutants that patch a variant of the reference: each has a twin with the same bug.
  for (const mutant of mutants.filter(({ host }) => host === undefined).slice(0, limit)) {
    onProgress(`The run of the mutant ${mutant.id}`);
    const run = await kept(mutant.id, hash, () => runOf(mutant));
    const loss = await kept(`${mutant.id}-loss`, hash, () => lossOf(mutant, run));
    const record = async (name: string, made: MutantRun) => {
      const address = await writeRecording(out, `mutants/${name}`, flightOfMutant(mutant, made));
      return { ...made, address };
    };
    const runs = {
      run: await record(mutant.id, run),
      loss: loss && (await record(`${mutant.id}-loss`, loss)),
    };
    const finding = mutantFinding(mutant, runs.run, runs.loss);
    const without = { mutant, changes: changesOf(mutant, texts), ...runs, finding };
    all.push(without);
  }
  const chapters = [...texts].map(([file, text]) => readChapter(file, text)).sort(inOrder);
  return {
    title: 'The reference',
    pages: chapters.map((chapter, at) => {
      return chapterPage({ chapter, specification, all, next: chapters[at + 1] });
    }),
  };
}

/** `raft.ts` is the introduction. Helper files have no chapter number and come last. */
function inOrder(one: Chapter, other: Chapter): number {
  const keyOf = ({ file, place }: Chapter): string => (file === 'raft.ts' ? '' : place || file);
  return keyOf(one) < keyOf(other) ? -1 : 1;
}
