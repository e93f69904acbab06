/**
 * The folders that no student may get. They contain correct Rafts, or explain how the labs find wrong ones.
 *
 * Students get `Raft.tla` only in its parsed form, without comments (`conformance/spec-source.ts`). They get no part of
 * the proof, which has the invariants of lab 2S.
 */

/** Relative to the root of the kit. A test checks that each exists. */
export const SECRET_FOLDERS = ['labs/solutions', 'reference', 'grader/mutants', 'spec'] as const;

/** The secret modules that students get in parsed form, whole or in part. */
export const PARSED_MODULES = ['Raft.tla', 'RaftSteady.tla', 'RaftJoint.tla', 'Weakenings.tla'];

/**
 * True for the files of the reference service. Labs 2D and 2E and the real cluster need a service before lab 3, so the
 * built programs contain this one, minified.
 */
export function isBuiltIn(path: string): boolean {
  const isOfService =
    path === 'reference/kv.ts' ||
    path === 'reference/assert.ts' ||
    path.startsWith('reference/service/');
  return isOfService && !path.includes('.test');
}

/** Returns the paths that no built program may contain. */
export function secretsAmong(paths: readonly string[]): readonly string[] {
  const isSecret = (path: string): boolean =>
    SECRET_FOLDERS.some((folder) => path.startsWith(`${folder}/`));
  return paths.filter((path) => isSecret(path) && !isBuiltIn(path));
}
