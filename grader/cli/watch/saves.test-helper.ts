import { renameSync, rmSync, writeFileSync } from 'node:fs';

/** The ways in which editors save a file. */
export const WAYS_TO_SAVE = {
  inPlace(path: string, text: string): void {
    writeFileSync(path, text);
  },
  /** As `sed -i` does. */
  renameOver(path: string, text: string): void {
    writeFileSync(`${path}.tmp`, text);
    renameSync(`${path}.tmp`, path);
  },
  /** As Vim does. */
  renameAway(path: string, text: string): void {
    renameSync(path, `${path}~`);
    writeFileSync(path, text);
    rmSync(`${path}~`);
  },
};
