/** The differences between two sets of files, or two texts. */
import type { SourceFiles } from '../lab-site.ts';

/** The new text of some files; `null` for a file that is removed. */
export type FileChanges = Readonly<Record<string, string | null>>;

/** The paths of the files that are changed, added or removed. */
export function changedPaths(before: SourceFiles, after: SourceFiles): readonly string[] {
  return Object.keys({ ...before, ...after }).filter((path) => before[path] !== after[path]);
}

export function changesBetween(before: SourceFiles, after: SourceFiles): FileChanges {
  return Object.fromEntries(changedPaths(before, after).map((path) => [path, after[path] ?? null]));
}

export function withChanges(files: SourceFiles, changes: FileChanges): SourceFiles {
  const entries = Object.entries({ ...files, ...changes });
  return Object.fromEntries(
    entries.flatMap(([path, text]) => (text === null ? [] : [[path, text]])),
  );
}

/** The lengths of the common prefix and the common suffix of two texts. An edit lies between them. */
export function commonEnds(
  before: string,
  after: string,
): { readonly prefix: number; readonly suffix: number } {
  const shorter = Math.min(before.length, after.length);
  let [prefix, suffix] = [0, 0];
  while (prefix < shorter && before[prefix] === after[prefix]) prefix++;
  while (prefix + suffix < shorter && before.at(-1 - suffix) === after.at(-1 - suffix)) suffix++;
  return { prefix, suffix };
}
