/** Lets one grading at a time write to a results folder. */
import { FolderBusy, lockFolder } from '../base/folder-lock.ts';
import { ClassError, refuseFolder } from './class-error.ts';
import { shownName } from './intake/unreadable.ts';

/**
 * Owns a folder while the work runs. Creates the folder if it is missing.
 *
 * @param work - Gets a function that throws if another command has taken the folder, because this one was suspended.
 * @throws ClassError if a running command owns the folder.
 */
export async function owning<Result>(
  folder: string,
  work: (checkOwner: () => void) => Promise<Result>,
): Promise<Result> {
  using lock = await lockFolder(folder).catch((error: Error) => {
    if (!(error instanceof FolderBusy)) return refuseFolder(folder)(error);
    throw new ClassError(
      `${folder} is in use by another grading (${shownName(error.owner)}); wait until it ends, or name another folder`,
    );
  });
  return await work(() => {
    if (lock.isHeld()) return;
    throw new ClassError(`another grading has taken over ${folder}; let that one finish`);
  });
}
