/** Keeps the files with names and grades out of git, if they lie in a term. A term is a folder with a `term.json`. */
import { existsSync, readFileSync } from 'node:fs';
import { join, relative, sep } from 'node:path';
import { DRAFT_PREFIX } from './draft.ts';
import { writeKitFile } from './file.ts';
import { GIT_IGNORE } from './git-ignore.ts';
import { foldersAround, realPlace } from './places.ts';
import { isStream } from './stream.ts';

export const TERM_FILE = 'term.json';

/**
 * Adds a file to the `.gitignore` of its term. The draft that a killed command leaves has grades too.
 *
 * @param term - By default, the nearest term around the file. Without one, nothing happens.
 */
export function ignoreInTerm(path: string, term?: string): void {
  if (isStream(path)) return;
  const place = realPlace(path);
  const folder = term ?? foldersAround(place).find((one) => existsSync(join(one, TERM_FILE)));
  if (folder === undefined) return;
  const file = join(folder, GIT_IGNORE);
  const old = existsSync(file) ? readFileSync(file) : Buffer.alloc(0);
  const lines = old.toString().split(/\r?\n/);
  const rules = [ruleFor(relative(realPlace(folder), place)), `${DRAFT_PREFIX}*`];
  const missing = rules.filter((rule) => !lines.includes(rule));
  if (missing.length === 0) return;
  const lineEnd = lines.at(-1) === '' ? '' : '\n';
  writeKitFile(file, Buffer.concat([old, Buffer.from(`${lineEnd}${missing.join('\n')}\n`)]));
}

/** A rule cannot have a line break, so a wildcard stands for that. */
function ruleFor(path: string): string {
  const escaped = path.replaceAll(sep, '/').replace(/[\\*?[]| $/g, '\\$&');
  return `/${escaped.replace(/[\r\n]/g, '?')}`;
}
