/** Turns the output of a failed build of Go into errors for the student. */
import type { CompileProblem } from '../../sandbox/compile/checked.ts';
import { FOR_OTHER_SYSTEM } from './left-out.ts';
import type { GoFiles } from './probes.ts';
import { withVersion } from './versions.ts';

/**
 * Matches an error such as `./log.go:6:2: undefined: x`. The groups are the path without `./`, the line, and the text.
 * The text includes the following lines that begin with a tab, which have its details.
 */
const ERROR_AT_LINE = /^\s*(?:\.[/\\])?(.+?\.go):(\d+)(?::\d+)?: (.*(?:\r?\n\t.*)*)/gm;

/** Finds the errors in the student's files. */
export function parseProblems(output: string, sources: GoFiles): readonly CompileProblem[] {
  const found = output.matchAll(ERROR_AT_LINE);
  return Array.from(found).flatMap(([, path = '', line, text = '']) => {
    const file = path.replaceAll('\\', '/');
    const lineText = sources.get(file)?.split('\n')[Number(line) - 1];
    if (lineText === undefined) return [];
    // Go names the folder of the standard library, which differs between machines.
    const short = text.replace(/ is not in std \(.*/, ' has no folder with .go files');
    return [
      { text: withVersion(short).replaceAll('\t', '    '), where: `${file}:${line}`, lineText },
    ];
  });
}

/**
 * Returns an error for each file such as `log_linux.go`. Go leaves it out of a build for WebAssembly, so its names are
 * undefined, although `go test` on the student's machine may find them.
 */
export function otherSystemProblems(sources: GoFiles): readonly CompileProblem[] {
  const text = 'Go builds a file with this ending only for that system. Rename it.';
  return [...sources.keys()]
    .filter((file) => FOR_OTHER_SYSTEM.test(file))
    .map((where) => ({ text, where, lineText: '' }));
}

/**
 * Explains a failure that names no line of the student's files.
 *
 * @param main - The folder of the package `main`, such as `./kv`, or `./.` for the top folder.
 */
export function explainFailure(output: string, main: string): string {
  if (/exactly one main package|^found packages/m.test(output)) {
    const place = main === './.' ? 'beside raft.go' : `in ${main.slice(2)}/`;
    return `each .go file ${place} must begin with \`package main\`.`;
  }
  return `the code does not compile: ${firstLines(output)}`;
}

/** Returns the first five lines of Go's output, without empty lines and headings such as `# raft`. */
export function firstLines(output: string): string {
  const lines = output.split(/\r?\n/).filter((line) => line !== '' && !line.startsWith('#'));
  return lines.slice(0, 5).join('\n').replaceAll('\t', '    ');
}
