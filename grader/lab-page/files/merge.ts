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
  const changedByMe = changedPaths(base, mine);
  const entries = Object.keys({ ...mine, ...theirs }).flatMap((path) => {
    const text = changedByMe.includes(path) ? mine[path] : theirs[path];
    // The chosen version may have removed the file.
    return text === undefined ? [] : [[path, text]];
  });
  const conflicts = changedByMe.filter(
    (path) => theirs[path] !== base[path] && theirs[path] !== mine[path],
  );
  return { files: Object.fromEntries(entries), conflicts };
}
