/** Reads the files of a Raft in Go: those beside `raft.go`, and those in the folders that they import. */
import { readdir, realpath } from 'node:fs/promises';
import { join, posix } from 'node:path';
import { SubmissionError } from '../../run/submission-error.ts';
import { blameMachine, isDenial } from '../sandbox/machine-fault.ts';
import { isInside, realFolder } from '../sandbox/paths.ts';
import { readSource } from '../sandbox/source.ts';
import { OUTPUT_MAX } from '../sandbox/source-limits.ts';
import { checkedImports } from './rules.ts';

/** The names of the files that Go compiles. It ignores those that begin with `.` or `_`. */
export const GO_SOURCE = /^[^._].*(?<!_test)\.go$/s;

const FILES_MAX = 200;

/**
 * Returns the texts by their paths in the folder.
 *
 * @throws {@link SubmissionError} for a file that is no text, is too large, or breaks a rule of `rules.ts`.
 */
export async function goSources(folder: string): Promise<ReadonlyMap<string, string>> {
  const root = realFolder(folder);
  const sources = new Map<string, string>();
  const folders = new Set(['']);
  let length = 0;
  for (const inner of folders) {
    // The compiler reports a missing folder, at the line that imports it.
    const names = await readdir(join(root, inner)).catch((error: unknown) =>
      isDenial(error) ? blameMachine(error) : [],
    );
    for (const name of names.filter((one) => GO_SOURCE.test(one)).sort()) {
      const file = posix.join(inner, name);
      const text = await textOf(root, file);
      length += text.length;
      if (sources.set(file, text).size > FILES_MAX || length > OUTPUT_MAX) {
        throw new SubmissionError(
          `the code has more than ${FILES_MAX} files or ${OUTPUT_MAX / 1e6} MB. Hand in only your Raft.`,
        );
      }
      for (const imported of checkedImports(file, text)) folders.add(imported);
    }
  }
  return sources;
}

async function textOf(root: string, file: string): Promise<string> {
  const path = await realpath(join(root, file)).catch(() => null);
  if (path === null || !isInside(root, path)) {
    throw new SubmissionError('this is a link to no file in the folder. Copy the file.', file);
  }
  const { text, problem } = await readSource(path);
  if (text === undefined) throw new SubmissionError(problem, file);
  return text;
}
