/**
 * Adds the starters of optional labs to the user's `skeleton/`.
 *
 * A starter is a file with stubs, with which a student begins an optional lab, such as `kv.ts` for lab 3. `skeleton/`
 * needs it only once the student wants that lab, so it is added when a command first asks for the lab.
 */
import { relative } from 'node:path';
import { codeIn, languageIn } from '../../grade/code.ts';
import { fileOf, type Lab } from '../../run/lab.ts';
import { inProject } from '../places.ts';
import { checkWork } from './files.ts';

/**
 * Adds the missing starters of these labs, and names them on standard error. Does nothing unless `folder` is the user's
 * own `skeleton/`.
 */
export async function beginLabs(folder: string, labs: readonly Lab[]): Promise<void> {
  if (!labs.some((lab) => lab.isOptional)) return;
  const isOwnSkeleton = relative(folder, inProject('skeleton')) === '';
  if (!isOwnSkeleton) return;
  const { addStarters } = await import('../../publish/handout/starters.ts');
  const added = await addStarters(inProject('.'), labs);
  for (const path of added) console.error(`Added ${inProject(path)}`);
}

/**
 * Makes a folder ready to run these labs, by adding the starters of each lab whose main file is missing.
 *
 * @throws UsageError if the folder still has no code for the labs, see {@link checkWork}.
 */
export async function prepareWork(folder: string, labs: readonly Lab[]): Promise<void> {
  const lacking = labs.filter((lab) => !codeIn(folder, fileOf(lab)).exists);
  const hasRaft = languageIn(folder) !== undefined;
  if (hasRaft) await beginLabs(folder, lacking);
  checkWork(folder, labs);
}
