/** Gives `skeleton/` of the user's own students' folder the starters of optional labs. */
import { relative } from 'node:path';
import { codeIn, languageIn } from '../../grade/code.ts';
import { fileOf, type Lab } from '../../run/lab.ts';
import { inProject } from '../places.ts';
import { checkWork } from './files.ts';

/** Adds the starters that the folder lacks, and says so on standard error. */
export async function beginLabs(folder: string, labs: readonly Lab[]): Promise<void> {
  if (!labs.some((lab) => lab.isOptional) || relative(folder, inProject('skeleton')) !== '') return;
  const { addStarters } = await import('../../publish/handout/starters.ts');
  const added = await addStarters(inProject('.'), labs);
  for (const path of added) console.error(`Added ${inProject(path)}`);
}

/** Like {@link checkWork}, but first begins the labs that cannot be played without their starters. */
export async function prepareWork(folder: string, labs: readonly Lab[]): Promise<void> {
  const lacking = labs.filter((lab) => !codeIn(folder, fileOf(lab)).exists);
  if (languageIn(folder) !== undefined) await beginLabs(folder, lacking);
  checkWork(folder, labs);
}
