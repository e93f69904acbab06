/** Explains what depends on `go.mod` or on the version of Go. Both can differ between a student and the grader. */
import { findGo, MINOR_MIN } from './toolchain.ts';

export const GRADERS_MODULE = `The grader uses its own go.mod, with \`module raft\` and \`go 1.${MINOR_MIN}\`.`;

/** Returns a remark if a submission's `go.mod` allows code that the grader's does not. */
export function moduleNotes(text: string): readonly string[] {
  const isRenamed = /^module\b/m.test(text) && !/^(module|require)[ \t]+"?raft"?(\s|$)/m.test(text);
  const isNewer = Number(/^go[ \t]+1\.(\d+)/m.exec(text)?.[1]) > MINOR_MIN;
  return isRenamed || isNewer ? [`go.mod was changed. ${GRADERS_MODULE}`] : [];
}

/** The compiler's words for a name that a package lacks, or one of its types. */
const LACKING =
  /^undefined: (?!contract\.)\w+\.|\(type \*?(?!"?(raft\/)?contract\b)[\w"/]+\.\w+ has no field/;

/** Adds the version to an error of the compiler that a newer Go may not report. */
export function withVersion(error: string): string {
  if (LACKING.test(error)) return `${error} (compiled with Go ${findGo().version})`;
  return error.replace(/ \(-lang was set to .*/, `. ${GRADERS_MODULE}`);
}
