/** Reads the code of a submission as texts. */
import { readdir } from 'node:fs/promises';
import { join, relative, sep } from 'node:path';
import { readSource } from '../../sandbox/files/source.ts';
import { isSystemFile } from '../../sandbox/files/system-files.ts';
import { isGo, isText } from '../intake/code-files.ts';

export interface CodeText {
  readonly path: string;
  /** Empty if the file is not text or is too large. */
  readonly text: string;
  /** The number of lines in the files before this one. */
  readonly linesBefore: number;
}

/** Returns the text of each code file, sorted by path. */
export async function textsIn(folder: string): Promise<readonly CodeText[]> {
  const entries = await readdir(folder, { recursive: true, withFileTypes: true });
  const paths = entries
    .filter((entry) => entry.isFile() && (isText(entry.name) || isGo(entry.name)))
    .map((entry) => relative(folder, join(entry.parentPath, entry.name)).replaceAll(sep, '/'))
    .filter((path) => !isSystemFile(path));
  const texts: CodeText[] = [];
  let linesBefore = 0;
  for (const path of paths.sort()) {
    const { text = '' } = await readSource(join(folder, path));
    texts.push({ path, text, linesBefore });
    linesBefore += text.split('\n').length;
  }
  return texts;
}
