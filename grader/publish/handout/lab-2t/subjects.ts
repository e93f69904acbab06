/** Makes the Rafts of lab 2T. Only a clone of the kit can do that, so no built program contains this file. */

import { editedSubjects } from '../../../mutants/test-subjects.ts';
import { writeFiles } from '../../../output/folder.ts';
import type { TestSubjects } from '../../../practice/own-scenarios/test-subjects.ts';
import { bundle } from '../../../sandbox/compile/bundle.ts';
import { temporaryFolder } from '../../../sandbox/process/cleanup.ts';
import { solutionFiles } from '../solutions/solution.ts';

export async function makeSubjects(): Promise<TestSubjects> {
  return editedSubjects(await solutionFolder());
}

/** The model solution of lab 2B, compiled as the Rafts of lab 2T are. They may reveal this code, and no other. */
export async function releasedCode(): Promise<string> {
  return (await bundle(await solutionFolder(), { minify: true })).code;
}

async function solutionFolder(): Promise<string> {
  const folder = temporaryFolder();
  await writeFiles(folder, await solutionFiles('2B'));
  return folder;
}
