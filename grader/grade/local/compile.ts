/** Compiles a submission in any language, without a sandbox. */
import { type CompiledCode, codeIn } from '../code.ts';
import { type BundleOptions, bundle } from '../sandbox/bundle.ts';

/** @throws SubmissionError if the code is refused or does not compile. */
export async function compile(
  folder: string,
  options: Pick<BundleOptions, 'main' | 'isQuoted'> = {},
): Promise<CompiledCode> {
  return (
    (await codeIn(folder, options.main).module()) ?? bundle(folder, { isQuoted: true, ...options })
  );
}
