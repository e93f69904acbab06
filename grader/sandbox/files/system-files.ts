/** The files that macOS and Windows leave in folders and archives. Every command ignores them. */

/** A name, or its beginning and `*`. On some disks, macOS keeps the metadata of `raft.ts` in `._raft.ts`. */
export const SYSTEM_FILES = ['.DS_Store', '._*', '__MACOSX', 'Thumbs.db', 'desktop.ini'] as const;
export const SYSTEM_FILES_GLOB = `**/{${SYSTEM_FILES.join(',')}}`;

/** True if a relative path leads to a system file, or through such a folder. */
export function isSystemFile(path: string): boolean {
  const matches = (name: string, pattern: string): boolean =>
    pattern.endsWith('*') ? name.startsWith(pattern.slice(0, -1)) : name === pattern;
  return path.split(/[/\\]/).some((name) => SYSTEM_FILES.some((one) => matches(name, one)));
}
