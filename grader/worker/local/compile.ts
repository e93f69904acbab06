/** Compiles a submission in any language, without a sandbox. */
import { codeIn } from '../../grade/code.ts';
import { type BundleOptions, bundle } from '../../sandbox/compile/bundle.ts';
import type { CompiledCode } from '../../sandbox/compiled-code.ts';

/** @throws SubmissionError if the code is refused or does not compile. */
export async function compile(
  folder: string,
  options: Pick<BundleOptions, 'main' | 'isQuoted'> = {},
): Promise<CompiledCode> {
  // TypeScript gives no WebAssembly module, and is bundled instead.
  const module = await codeIn(folder, options.main).module();
  return module ?? bundle(folder, { isQuoted: true, ...options });
}
