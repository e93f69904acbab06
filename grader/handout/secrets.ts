/**
 * The folders that no student may get. They contain right Rafts, or explain how the labs find wrong ones.
 *
 * Students get `Raft.tla` only in its parsed form, without comments (`conformance/spec-source.ts`).
 */

/** Relative to the root of the kit. A test checks that each exists. */
export const SECRET_FOLDERS = ['solutions', 'reference', 'grader/mutants', 'spec'] as const;

/** Returns the paths that lie in a secret folder. */
export function secretsAmong(paths: readonly string[]): readonly string[] {
  return paths.filter((path) => SECRET_FOLDERS.some((folder) => path.startsWith(`${folder}/`)));
}
