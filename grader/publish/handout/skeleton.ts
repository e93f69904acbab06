/** The skeleton as students get it. */
import type { SkeletonLanguage } from '../../grade/course/course.ts';
import type { FileMap } from '../../output/folder.ts';
import { checksumOf } from '../../sandbox/files/contract.ts';
import { GO_FOLDER, kitFiles, kitGoModule, kitSkeleton } from './kit-files.ts';
import handedOut from './skeleton-checksums.json' with { type: 'json' };

/** The example test in TypeScript, and its helpers. */
export const EXAMPLES = ['skeleton/election.test.ts', 'skeleton/server.test-helper.ts'];

/** The files of `skeleton/` in a language. */
export async function skeletonIn(language: SkeletonLanguage): Promise<FileMap> {
  if (language === 'typescript')
    return new Map([...(await kitSkeleton()), ...(await kitFiles(EXAMPLES))]);
  const inGo = [...(await kitGoModule(GO_FOLDER))].map(
    ([path, text]) => [path.replace(GO_FOLDER, 'skeleton/'), text] as const,
  );
  return new Map(inGo);
}

/** All files that students get from the kit's `skeleton/`, in both languages. */
export async function wholeSkeleton(): Promise<FileMap> {
  return new Map([...(await skeletonIn('typescript')), ...(await kitGoModule(GO_FOLDER))]);
}

/** The checksum of each file, by its path. Comments do not count. */
export function stubChecksums(skeleton: FileMap): Readonly<Record<string, string>> {
  return Object.fromEntries(
    [...skeleton].map(([path, text]) => [path, checksumOf(`${text}`).slice(0, 12)]),
  );
}

/**
 * The files of a skeleton that are new, or whose code has changed. They may have somebody's answers. The search for leaks
 * cannot find those, because it knows only the kit's own solutions.
 */
export function changedStubs(skeleton: FileMap): readonly string[] {
  const known = new Map<string, string>(Object.entries(handedOut));
  const found = Object.entries(stubChecksums(skeleton));
  return found.filter(([path, checksum]) => known.get(path) !== checksum).map(([path]) => path);
}
