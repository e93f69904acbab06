/**
 * Upgrades the stored work from version 1 to version 2.
 *
 * In version 1, the key `work` had all files beside their skeleton, and the key `earlier` had a list of all versions. A
 * version did not name its parts. A download had no practice files, although its record listed them.
 */
import { isRecord } from '../../base/objects.ts';
import { changesBetween } from './changes.ts';
import { filesWhere } from './file-names.ts';
import { partByName, WORK_PARTS, type WorkPart } from './parts.ts';
import type { SiteStorage, StorageItems } from './site-storage.ts';
import {
  EARLIER_KEY,
  fieldsIn,
  fileItems,
  isFiles,
  isVersion,
  skeletonItem,
  versionItem,
} from './stored-format.ts';

/** Changes everything or nothing. It leaves damaged keys as they are. */
export function upgradeWork(storage: SiteStorage): void {
  const versions = upgradedVersions(storage);
  // The old list goes first, which makes room for a second copy of the files.
  const room: StorageItems = versions === null ? [] : [['earlier', null]];
  const items = [...room, ...upgradedFiles(storage), ...(versions ?? [])];
  // The new keys nearly always take less room, because an untouched file is stored only once. If they do not fit, the
  // record of the last download goes, and then the oldest versions, as in any full storage.
  while (items.length > 0) {
    try {
      storage.setAll(items, ['downloaded']);
      return;
    } catch (error) {
      if (!items.pop()?.[0].startsWith(EARLIER_KEY)) throw error;
    }
  }
}

function upgradedFiles(storage: SiteStorage): StorageItems {
  const { version, files, skeleton } = fieldsIn(storage.get('work'));
  if (version !== 1 || !isFiles(files) || !isFiles(skeleton)) return [];
  const items = [...fileItems(changesBetween(skeleton, files), skeleton), skeletonItem(skeleton)];
  const { time, files: listed } = fieldsIn(storage.get('downloaded'));
  if (!isFiles(listed)) return items;
  const downloaded = filesWhere(listed, (path) => partByName(path) !== 'practice');
  return [...items, ['downloaded', JSON.stringify({ time, files: downloaded })]];
}

/** Returns `null` if the list is missing or damaged. */
function upgradedVersions(storage: SiteStorage): StorageItems | null {
  const { versions } = fieldsIn(storage.get('earlier'));
  if (!Array.isArray(versions) || !versions.every(isRecord)) return null;
  // The newest version came first.
  const upgraded = versions.map((version, place) => ({
    ...version,
    id: versions.length - place,
    parts: partsNamedIn(String(version['reason'])),
  }));
  return upgraded.every(isVersion) ? upgraded.map(versionItem) : null;
}

/** Only the reason of an old version says what it was kept for. */
function partsNamedIn(reason: string): readonly WorkPart[] {
  const lab = /^After passing step \d+ of lab (\w+)$/.exec(reason)?.[1];
  if (lab === '2S') return ['module'];
  if (lab !== undefined) return [lab.startsWith('3') ? 'service' : 'raft'];
  const path = /^Before (?:a large deletion in|removing|resetting) (.+)$/.exec(reason)?.[1];
  return path === undefined ? WORK_PARTS : [partByName(path)];
}
