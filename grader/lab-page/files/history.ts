/** Decides which edits leave an earlier version, and which versions stay. */
import { changedPaths } from './merge.ts';
import type { EarlierWork } from './work-store.ts';

/** The first words of the reasons for which the page keeps a version by itself. */
export const AUTOMATIC = {
  visit: 'At the start of a visit',
  deletion: 'Before a large deletion',
  step: 'After passing step',
} as const;

/** Each kind of version has its own limit, so that reloads do not push out the version from before a slip. */
const VERSIONS_MAX = { visit: 5, deletion: 10, step: 5, replacement: 20 } as const;
/** The characters of a large deletion, unless it takes most of a short file. */
const DELETION_MIN = { any: 200, mostOfFile: 10 } as const;

function kindOf({ reason }: EarlierWork): keyof typeof VERSIONS_MAX {
  const kinds = ['visit', 'deletion', 'step'] as const;
  return kinds.find((kind) => reason.startsWith(AUTOMATIC[kind])) ?? 'replacement';
}

/** The first versions of each kind, each only once. */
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
 * The versions, and then shorter and shorter lists for a full storage. Visits go first, and then the oldest others. Work
 * that was just replaced as a whole stays, because the page has promised that.
 */
export function fewerAndFewer(
  versions: readonly EarlierWork[],
  unstored: readonly EarlierWork[],
): readonly (readonly EarlierWork[])[] {
  const isVisit = (one: EarlierWork): boolean => kindOf(one) === 'visit';
  const spare = versions.filter((one) => kindOf(one) !== 'replacement' || !unstored.includes(one));
  const order = [...spare.filter((one) => !isVisit(one)), ...spare.filter(isVisit)].reverse();
  const shorter = order.map((_, at) =>
    versions.filter((one) => !order.slice(0, at + 1).includes(one)),
  );
  return [versions, ...shorter];
}

/** True if much of a text is gone, also if another text has taken its place. */
export function isLargeDeletion(before: string, after: string): boolean {
  const shorter = Math.min(before.length, after.length);
  let [start, end] = [0, 0];
  while (start < shorter && before[start] === after[start]) start++;
  while (start + end < shorter && before.at(-1 - end) === after.at(-1 - end)) end++;
  const isLarge = (count: number): boolean =>
    count >= DELETION_MIN[count > before.length / 2 ? 'mostOfFile' : 'any'];
  if (!isLarge(before.length - start - end)) return false;
  // A line that was only moved, indented or commented out is still there.
  const bare = (line: string): string => line.replace(/^[\s/]+/, '');
  const kept = new Set(after.split('\n').map(bare));
  return isLarge(
    before
      .split('\n')
      .filter((line) => !kept.has(bare(line)))
      .join('\n').length,
  );
}
