/** Compiles a submission in any language, without a sandbox. */
import { type CompiledCode, wasmOf } from '../code.ts';
import { type BundleOptions, bundle } from '../sandbox/bundle.ts';

/** @throws SubmissionError if the code is refused or does not compile. */
export async function compile(
  folder: string,
  options: Pick<BundleOptions, 'main'> = {},
): Promise<CompiledCode> {
  return (await wasmOf(folder, options.main)) ?? bundle(folder, options);
}
