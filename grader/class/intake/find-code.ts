/** Finds code beside the Raft, such as the service of lab 3, in the files that somebody handed in. */
import { posix } from 'node:path';
import { isServiceStub } from '../../grade/service-stub.ts';
import { formAmong, formsOf } from '../../run/languages.ts';
import { folderOf, includes, isUntouched, missing } from './find-raft.ts';
import type { HandedInFile } from './handed-in.ts';
import { otherVersions } from './other-versions.ts';
import { namesakesOf, partFiles } from './part-files.ts';
import { shownName, UnreadableError } from './unreadable.ts';

/** A part of a submission that is graded without its Raft: the service, or a TLA+ module. */
export interface FoundPart {
  /** The main file, as it was handed in. */
  readonly path: string;
  /** The content of each file, by its path beside the Raft. The main file is the first. */
  readonly code: ReadonlyMap<string, Buffer>;
  /** True if it is the skeleton's. */
  readonly isUntouched: boolean;
  /** The paths of other versions, which are not graded. */
  readonly unused: readonly string[];
}

/** The folder of the Raft, if there is one, and the checksums of the skeleton's files. */
export interface KnownWork {
  readonly folder: string | null;
  readonly skeleton: ReadonlySet<string>;
}

/** The maximum number of main files that are read, and of other versions that are named. */
const MOST = { read: 10, named: 5 } as const;

/**
 * Finds a main file, with the files that it imports. If there are several, these rules choose one, in this order:
 *
 * 1. The student's own code wins over a mere stub, and a stub wins over the unchanged skeleton.
 * 2. The first language in `LANGUAGES` wins.
 * 3. The file beside the Raft wins.
 * 4. The exact name wins over one such as `kv (1).ts`.
 * 5. The shortest path wins.
 *
 * @param name - Such as `kv.ts`.
 * @throws UnreadableError if there is none, or if it cannot be read.
 */
export async function findCode(
  files: readonly HandedInFile[],
  name: string,
  { folder, skeleton }: KnownWork,
): Promise<FoundPart> {
  const found: Omit<FoundPart, 'unused'>[] = [];
  for (const { file: main } of formsOf(name)) {
    // Rules 3 and 4 as a number. The lowest is the best.
    const distance = ({ path }: HandedInFile): number => {
      const isBesideRaft = folder !== null && folderOf(path) === folderOf(posix.join(folder, main));
      const hasExactName = posix.basename(path) === posix.basename(main);
      return (isBesideRaft ? 0 : 2) + (hasExactName ? 0 : 1);
    };
    const candidates = namesakesOf(main, files).toSorted(
      (a, b) => distance(a) - distance(b) || a.path.length - b.path.length,
    );
    for (const [at, file] of candidates.slice(0, MOST.read).entries()) {
      // An unreadable file is skipped, unless it is the best candidate and no changed code was found before it.
      const code = await partFiles(file, main, files).catch((error: unknown) => {
        if (!(error instanceof UnreadableError)) throw error;
        if (at === 0 && found.every((one) => one.isUntouched)) throw error;
        return null;
      });
      if (code === null) continue;
      found.push({ path: file.path, code, isUntouched: isUntouched(code, skeleton) });
    }
  }
  // Applies rule 1. `found` is already in the order of the other rules.
  const changed = found.filter((one) => !one.isUntouched);
  const written = changed.filter(
    ({ code }) => !isServiceStub((path) => code.get(path)?.toString()),
  );
  const [best] = [...written, ...changed, ...found];
  if (best === undefined) throw missing(expectedIn(files, name), files);
  const others = written.filter((one) => !includes(best, one)).map(({ path }) => path);
  const unused = new Set([...others, ...(await otherVersions(best.code, files, skeleton))]);
  return { ...best, unused: [...unused].slice(0, MOST.named).map(shownName) };
}

/** The name of a missing file in the language of the Raft. */
function expectedIn(files: readonly HandedInFile[], name: string): string {
  const names = new Set(files.map(({ path }) => posix.basename(path)));
  return formAmong(name, (file) => names.has(file)).file;
}
