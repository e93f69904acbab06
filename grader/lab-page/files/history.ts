/**
 * The page keeps earlier versions of the student's files, so that a mistake can be undone. This file decides which
 * edits are worth a version, and which versions go when there are too many.
 *
 * A version has one of four kinds. The page keeps one by itself at each `visit`, before a large `deletion`, and after a
 * `step` of the handout has passed. All others are of the kind `replacement`: the files from before a reset, for
 * example. Every list of versions has the newest one first.
 */
import { changedPaths } from './merge.ts';
import type { EarlierWork } from './work-store.ts';

/** The first words of the reasons for which the page keeps a version by itself. */
export const AUTOMATIC = {
  visit: 'At the start of a visit',
  deletion: 'Before a large deletion',
  step: 'After passing step',
} as const;

/** Each kind has its own limit, so that many reloads do not push out the version from before a deletion. */
const VERSIONS_MAX = { visit: 5, deletion: 10, step: 5, replacement: 20 } as const;
/** A deletion is large from this many characters on. The lower limit applies if it takes more than half the file. */
const DELETION_MIN = { any: 200, mostOfFile: 10 } as const;

function kindOf({ reason }: EarlierWork): keyof typeof VERSIONS_MAX {
  const kinds = ['visit', 'deletion', 'step'] as const;
  return kinds.find((kind) => reason.startsWith(AUTOMATIC[kind])) ?? 'replacement';
}

/** Keeps the newest versions of each kind, up to its limit. Drops one if a newer one of its kind has the same files. */
export function newestOf(versions: readonly EarlierWork[]): readonly EarlierWork[] {
  const kept: EarlierWork[] = [];
  for (const version of versions) {
    const kind = kindOf(version);
    const alike = kept.filter((one) => kindOf(one) === kind);
    const isNew = alike.every(({ files }) => changedPaths(files, version.files).length > 0);
    if (isNew && alike.length < VERSIONS_MAX[kind]) kept.push(version);
  }
  return kept;
}

/**
 * Returns the lists to try when the browser's storage is full: first all versions, and then one fewer each time. Visits
 * are dropped first, and then the others, each beginning with the oldest.
 *
 * @param unstored - The versions that are new. A `replacement` among them is in every list, because the page has just
 *   told the student that it is kept.
 */
export function shrinkingLists(
  versions: readonly EarlierWork[],
  unstored: readonly EarlierWork[],
): readonly (readonly EarlierWork[])[] {
  const mustStay = (version: EarlierWork): boolean =>
    kindOf(version) === 'replacement' && unstored.includes(version);
  const oldestFirst = versions.filter((version) => !mustStay(version)).reverse();
  const visits = oldestFirst.filter((version) => kindOf(version) === 'visit');
  const others = oldestFirst.filter((version) => kindOf(version) !== 'visit');
  const dropOrder = [...visits, ...others];
  const shorter = dropOrder.map((_, at) => {
    const dropped = dropOrder.slice(0, at + 1);
    return versions.filter((version) => !dropped.includes(version));
  });
  return [versions, ...shorter];
}

/** True if much of a text is gone, also if another text has taken its place. */
export function isLargeDeletion(before: string, after: string): boolean {
  const shorter = Math.min(before.length, after.length);
  // The lengths of the common prefix and the common suffix. The edit lies between them.
  let [prefix, suffix] = [0, 0];
  while (prefix < shorter && before[prefix] === after[prefix]) prefix++;
  while (prefix + suffix < shorter && before.at(-1 - suffix) === after.at(-1 - suffix)) suffix++;
  const isLarge = (deleted: number): boolean => {
    const isMostOfFile = deleted > before.length / 2;
    return deleted >= (isMostOfFile ? DELETION_MIN.mostOfFile : DELETION_MIN.any);
  };
  if (!isLarge(before.length - prefix - suffix)) return false;
  // A line that was only moved, indented or commented out is still there.
  const bare = (line: string): string => line.replace(/^[\s/]+/, '');
  const kept = new Set(after.split('\n').map(bare));
  const lost = before.split('\n').filter((line) => !kept.has(bare(line)));
  return isLarge(lost.join('\n').length);
}
