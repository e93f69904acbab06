/**
 * Explains why code that compiles for a student may not compile for the grader: the grader uses its own `go.mod`, and
 * may have an older Go.
 */
import { findGo, MINOR_MIN } from './toolchain.ts';

export const GRADERS_MODULE = `The grader uses its own go.mod, with \`module raft\` and \`go 1.${MINOR_MIN}\`.`;

/** Returns a remark if a submission's `go.mod` allows code that the grader's does not. */
export function moduleNotes(text: string): readonly string[] {
  const isRenamed = /^module\b/m.test(text) && !/^(module|require)[ \t]+"?raft"?(\s|$)/m.test(text);
  const isNewer = Number(/^go[ \t]+1\.(\d+)/m.exec(text)?.[1]) > MINOR_MIN;
  return isRenamed || isNewer ? [`go.mod was changed. ${GRADERS_MODULE}`] : [];
}

/**
 * Matches the compiler's error for a name that an imported package lacks, or for a field that one of its types lacks.
 * The contract does not count, because it is the same with every Go.
 */
const LACKING =
  /^undefined: (?!contract\.)\w+\.|\(type \*?(?!"?(raft\/)?contract\b)[\w"/]+\.\w+ has no field/;

/** Adds the grader's version of Go to an error, if a newer Go might accept the code. */
export function withVersion(error: string): string {
  if (LACKING.test(error)) return `${error} (compiled with Go ${findGo().version})`;
  return error.replace(/ \(-lang was set to .*/, `. ${GRADERS_MODULE}`);
}
