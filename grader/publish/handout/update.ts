/** Writes the kit's files over those of a students' folder, and loses nothing that a user has added. */

import { createHash } from 'node:crypto';
import { existsSync, readFileSync } from 'node:fs';
import { join } from 'node:path';
import { isRecord } from '../../base/objects.ts';
import { JsonError, readJson } from '../../base/saved-json.ts';
import { counted } from '../../base/text/words.ts';
import { type FileMap, removeFiles, writeFiles } from '../../output/folder.ts';
import { jsonText, zipped } from './files.ts';

/**
 * Writes `files` into the folder `out`, and returns notes for the user.
 *
 * Git's files and `package.json` are merged with the existing ones. The old content of each file that changes or is
 * deleted goes into a zip archive, in the subfolder named `out/`.
 *
 * @param obsolete - The paths to delete, unless `files` has them.
 * @param isBuilt - Selects the files whose old content is not kept.
 */
export async function updateFiles(
  out: string,
  files: FileMap,
  obsolete: readonly string[] = [],
  isBuilt: (path: string) => boolean = () => false,
): Promise<readonly string[]> {
  const merged = new Map(files);
  const deleted = obsolete.filter((path) => !files.has(path) && existsSync(join(out, path)));
  // The old content of each file that is deleted or changed.
  const replaced = new Map(deleted.map((path) => [path, readFileSync(join(out, path))]));
  const notes: string[] = [];
  for (const [path, content] of files) {
    if (!existsSync(join(out, path))) continue;
    const old = readFileSync(join(out, path));
    const ofKit = Buffer.from(content);
    if (path === '.gitignore' || path === '.gitattributes')
      merged.set(path, withNewLines(old, ofKit));
    if (path === 'package.json') {
      const text = withOwnEntries(old, ofKit);
      merged.set(path, text);
      const hasAdditions = text !== ofKit.toString();
      if (hasAdditions)
        notes.push(
          "package.json has the kit's values, and keeps its other entries. If you added packages, run npm install before npm ci.",
        );
    }
    if (!old.equals(Buffer.from(merged.get(path) ?? ''))) replaced.set(path, old);
  }
  const saved = new Map([...replaced].filter(([path]) => !isBuilt(path)));
  if (saved.size > 0) {
    const name = await writeBackup(out, saved);
    notes.push(
      `Replaced ${counted(replaced.size, 'file')} of the kit. Any edits of yours are in ${join(out, name)}.`,
    );
  }
  await writeFiles(out, merged);
  removeFiles(out, deleted);
  return notes;
}

/** Writes files into a zip archive that is named by its hash, and returns its path in the folder `out`. */
async function writeBackup(out: string, files: FileMap): Promise<string> {
  const archive = zipped(files);
  const hash = createHash('sha256').update(archive).digest('hex');
  const name = `out/replaced-${hash.slice(0, 8)}.zip`;
  await writeFiles(out, new Map([[name, archive]]));
  return name;
}

/**
 * Adds the kit's lines that a `.gitignore` or `.gitattributes` lacks. They go first, because a later line wins in Git.
 * Latin-1 keeps the bytes of any encoding.
 */
function withNewLines(old: Buffer, ofKit: Buffer): Buffer {
  const byteOrderMark = /^\xEF\xBB\xBF/;
  const text = old.toString('latin1').replace(byteOrderMark, '');
  // An empty line counts as known, so none is added.
  const known = new Set(['', ...text.split(/\r?\n/)]);
  const added = ofKit
    .toString('latin1')
    .split('\n')
    .filter((line) => !known.has(line));
  return Buffer.from([...added, text].join('\n'), 'latin1');
}

/**
 * Returns the kit's `package.json`, plus the fields, scripts and packages that only the old one has. If the old one is
 * not JSON, nothing of it is kept.
 */
function withOwnEntries(old: Buffer, ofKit: Buffer): string {
  const merge = (own: unknown, kit: unknown): unknown => {
    if (!isRecord(own) || !isRecord(kit)) return kit ?? own;
    const keys = Object.keys({ ...kit, ...own });
    return Object.fromEntries(keys.map((key) => [key, merge(own[key], kit[key])]));
  };
  try {
    return jsonText(merge(readJson(old), readJson(ofKit)));
  } catch (error) {
    if (!(error instanceof JsonError)) throw error;
    return `${ofKit}`;
  }
}
