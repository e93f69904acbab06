/** Decides which edits leave an earlier version, and which versions stay. */
import { changedPaths } from './merge.ts';
import type { EarlierWork } from './work-store.ts';

/** The first words of the reasons for which the page keeps a version by itself. */
export const AUTOMATIC = {
  visit: 'At the start of a visit',
  deletion: 'Before a large deletion',
  step: 'After passing step',
} as const;

/** Each automatic reason has its own limit, so that reloads do not push out the version from before a slip. */
const VERSIONS_MAX = { automatic: 5, other: 20 } as const;
/** The characters of a large deletion, unless it takes most of a short file. */
const DELETION_MIN = { any: 200, mostOfFile: 10 } as const;

/** Returns `undefined` for work that was replaced as a whole. */
export function automaticReasonOf({ reason }: EarlierWork): string | undefined {
  return Object.values(AUTOMATIC).find((words) => reason.startsWith(words));
}

/** The first versions of each kind, each only once. */
export function newestOf(versions: readonly EarlierWork[]): readonly EarlierWork[] {
  const kept: EarlierWork[] = [];
  for (const version of versions) {
    const kind = automaticReasonOf(version);
    const alike = kept.filter((one) => automaticReasonOf(one) === kind);
    const isNew = alike.every(({ files }) => changedPaths(files, version.files).length > 0);
    if (isNew && alike.length < VERSIONS_MAX[kind ? 'automatic' : 'other']) kept.push(version);
  }
  return kept;
}

/** True if much of a text is gone, also if another text has taken its place. */
export function isLargeDeletion(before: string, after: string): boolean {
  const shorter = Math.min(before.length, after.length);
  let [start, end] = [0, 0];
  while (start < shorter && before[start] === after[start]) start++;
  while (start + end < shorter && before.at(-1 - end) === after.at(-1 - end)) end++;
  const deleted = before.length - start - end;
  return deleted >= DELETION_MIN[deleted > before.length / 2 ? 'mostOfFile' : 'any'];
}
