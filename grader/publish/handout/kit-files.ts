/** Reads the files of the kit that go into a handout, and tells whether its skeleton still has only stubs. */

import { readFile } from 'node:fs/promises';
import { join } from 'node:path';
import type { SkeletonLanguage } from '../../grade/course/course.ts';
import type { FileMap } from '../../output/folder.ts';
import { COMMENT, checksumOf } from '../../sandbox/files/contract.ts';
import { ROOT } from '../../sandbox/root.ts';
import { filesOf } from './files.ts';
import handedOut from './skeleton-checksums.json' with { type: 'json' };

/** Reads a text with LF line ends, even if the kit was copied with CRLF. Scripts cannot start with CRLF. */
export async function kitText(path: string): Promise<string> {
  return (await readFile(join(ROOT, path), 'utf8')).replaceAll('\r\n', '\n');
}

/** The path in a handout of each file that has moved in the kit. It is the old path, which users' scripts read. */
const PLACES: Readonly<Record<string, string>> = {
  'grader/run/report/results.schema.json': 'grader/report/results.schema.json',
};

export async function kitFiles(paths: readonly string[]): Promise<FileMap> {
  const files = new Map<string, string | Uint8Array>();
  for (const path of paths) {
    const isBinary = path.endsWith('.png');
    const content = isBinary ? await readFile(join(ROOT, path)) : await kitText(path);
    files.set(PLACES[path] ?? path, content);
  }
  return files;
}

/** The folder of the Go skeleton in the kit. */
export const GO_FOLDER = 'skeleton/go/';

/** The sources of a Go module. The name of its folder ends in `/`. */
export async function kitGoModule(folder: string): Promise<FileMap> {
  const names = await filesOf(join(ROOT, folder));
  const sources = names.filter((name) => /\.go$|^go\.(mod|sum)$/.test(name));
  return kitFiles(sources.map((name) => folder + name));
}

/** The skeleton with the contract, the module of lab 2S, and the service of lab 3. */
export async function kitSkeleton(): Promise<FileMap> {
  const names = await filesOf(join(ROOT, 'skeleton'));
  const sources = names.filter((name) => /\.(ts|tla)$/.test(name) && !name.includes('.test'));
  return kitFiles(sources.map((name) => `skeleton/${name}`));
}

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

/** The checksum of each file, by its path. A comment counts only if it looks like code. */
export function stubChecksums(skeleton: FileMap): Readonly<Record<string, string>> {
  return Object.fromEntries(
    [...skeleton].map(([path, text]) => [path, checksumOf(uncommented(`${text}`)).slice(0, 12)]),
  );
}

/** A line that ends a statement or a block, assigns, or returns. */
const CODE_LINE = /[;{}]\s*$|[ :]= |^\W*return\b/;

/** Keeps only those lines of the comments that look like code, because an answer in a comment is still an answer. */
function uncommented(text: string): string {
  return text.replace(COMMENT, (comment) =>
    comment
      .replace(/\/\/|\/\*|\*\//g, '')
      .split('\n')
      .filter((line) => CODE_LINE.test(line))
      .join('\n'),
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
