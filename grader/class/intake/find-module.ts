/** Finds a student's TLA+ module in the files that somebody handed in. */
import { posix } from 'node:path';
import { checksumOf } from '../../sandbox/files/contract.ts';
import { FILE_MAX, tooLarge } from '../../sandbox/files/source-limits.ts';
import { asUtf8, isModule } from './code-files.ts';
import type { FoundPart, KnownWork } from './find-code.ts';
import { folderOf, missing } from './find-raft.ts';
import type { HandedInFile } from './handed-in.ts';
import { shownName, UnreadableError } from './unreadable.ts';

/** The maximum number of files that are read, and of other versions that are named. */
const MOST = { read: 50, named: 5 } as const;

/**
 * Finds the module by its file name, or else by the name in its first line. A module that the student has changed wins
 * over the skeleton's. Then the one beside the Raft wins, and then the one with the shortest path.
 *
 * @param name - Such as `Specify.tla`.
 * @throws UnreadableError if there is none, or if it cannot be read.
 */
export async function findModule(
  files: readonly HandedInFile[],
  name: string,
  known: KnownWork,
): Promise<FoundPart> {
  const isNamed = ({ path }: HandedInFile): boolean => plainName(path) === name.toLowerCase();
  // The lowest is the best: the right name counts most, and then the place beside the Raft.
  const distance = (file: HandedInFile): number =>
    2 * Number(!isNamed(file)) + Number(folderOf(file.path) !== known.folder);
  const candidates = files
    .filter((file) => isNamed(file) || isModule(file.path))
    .sort((a, b) => distance(a) - distance(b) || a.path.length - b.path.length);
  // Matches a first line such as `---- MODULE Specify ----`.
  const header = new RegExp(`-{4,}\\s*MODULE\\s+${posix.basename(name, '.tla')}\\b`);
  const found: (Pick<FoundPart, 'path' | 'isUntouched'> & { readonly content: Buffer })[] = [];
  for (const [at, file] of candidates.slice(0, MOST.read).entries()) {
    // An unreadable file is skipped, unless it is the best candidate and has the right name.
    const content = await contentOf(file).catch((error: unknown) => {
      if (!(error instanceof UnreadableError) || (at === 0 && isNamed(file))) throw error;
      return null;
    });
    if (content === null) continue;
    if (!isNamed(file) && !header.test(`${content}`)) continue;
    const isUntouched = known.skeleton.has(checksumOf(`${content}`));
    found.push({ path: file.path, content, isUntouched });
  }
  const changed = found.filter(({ isUntouched }) => !isUntouched);
  const [best] = [...changed, ...found];
  if (best === undefined) throw missing(name, files);
  const others = changed.filter(({ content }) => !content.equals(best.content));
  const unused = others.slice(0, MOST.named).map(({ path }) => shownName(path));
  const { content, ...part } = best;
  return { ...part, code: new Map([[name, content]]), unused };
}

/** Returns `specify.tla` for `Specify (1).tla`, `Specify.tla.txt` and `Specify.txt`. */
function plainName(path: string): string {
  const name = posix.basename(path).toLowerCase();
  return name.replace(/(\.tla)?\.txt$/, '.tla').replace(/ ?\(\d+\)(?=\.tla$)/, '');
}

async function contentOf(file: HandedInFile): Promise<Buffer> {
  if (file.size > FILE_MAX) {
    throw new UnreadableError('too much code', tooLarge(file.size), shownName(file.path));
  }
  const content = await file.read();
  return asUtf8(content) ?? content;
}
