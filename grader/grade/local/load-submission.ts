/** Loads a submission from its folder into this process. */
import { compiledOnce } from '../../formal/conformance/spec-query.ts';
import { readableSpec } from '../../formal/conformance/spec-source.ts';
import { bundle } from '../sandbox/bundle.ts';
import { lockDown } from '../sandbox/compartment.ts';
import { type LoadedSubmission, loadBundle } from './in-process.ts';

/**
 * @param options - `confined` freezes the built-in objects of this process for good.
 * @throws SubmissionError with a message for the student.
 */
export async function loadSubmission(
  folder: string,
  { confined = false }: { readonly confined?: boolean } = {},
): Promise<LoadedSubmission> {
  const bundled = await bundle(folder);
  const specification = compiledOnce(await readableSpec());
  if (confined) await lockDown();
  return loadBundle(folder, bundled, specification, confined);
}
