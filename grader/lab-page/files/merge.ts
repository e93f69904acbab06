/** Combines two versions of the work, file by file. */
import type { SourceFiles } from '../lab-site.ts';

/** The paths of the files that one version has changed, added or removed. */
export function changedPaths(before: SourceFiles, after: SourceFiles): readonly string[] {
  return Object.keys({ ...before, ...after }).filter((path) => before[path] !== after[path]);
}

export interface MergedFiles {
  readonly files: SourceFiles;
  /** The files that both versions have changed in different ways. */
  readonly conflicts: readonly string[];
}

/** Takes the changes of both versions. If both have changed a file, `mine` wins. */
export function merged(base: SourceFiles, mine: SourceFiles, theirs: SourceFiles): MergedFiles {
  const own = changedPaths(base, mine);
  const entries = Object.keys({ ...mine, ...theirs }).flatMap((path) => {
    const text = (own.includes(path) ? mine : theirs)[path];
    return text === undefined ? [] : [[path, text]];
  });
  const conflicts = own.filter((path) => ![base[path], mine[path]].includes(theirs[path]));
  return { files: Object.fromEntries(entries), conflicts };
}
