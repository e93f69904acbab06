/** Loads a submission from its folder into this process. */
import { compiledOnce, type OpenSpecification } from '../../formal/conformance/spec-query.ts';
import { readableSpec } from '../../formal/conformance/spec-source.ts';
import type { CompiledCode } from '../../sandbox/compiled-code.ts';
import { lockDown } from '../../sandbox/load/compartment.ts';
import { quietly } from '../console.ts';
import { compile } from './compile.ts';
import type { LoadedSubmission } from './in-process.ts';
import { loadHere } from './load-here.ts';

/**
 * Compiles and loads the Raft in a folder.
 *
 * @param options - `confined` freezes the built-in objects of this process for good.
 * @throws SubmissionError with a message for the student.
 */
export async function loadSubmission(
  folder: string,
  { confined = false }: { readonly confined?: boolean } = {},
): Promise<LoadedSubmission> {
  const bundled = await compile(folder);
  const specification = compiledOnce(await readableSpec());
  if (confined) await lockDown();
  return loadBundle(folder, bundled, specification, confined);
}

/** Loads a folder that is already compiled. */
export function loadBundle(
  folder: string,
  bundled: CompiledCode,
  specification: OpenSpecification,
  confined = false,
): LoadedSubmission {
  return {
    folder,
    subject: quietly(() => loadHere(bundled, { confined, copied: true })),
    specification,
  };
}
