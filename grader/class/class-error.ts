/** An error that the instructor can fix. The message says what is wrong and what to do. */
export class ClassError extends Error {
  override readonly name = 'ClassError';
}

/** Returns a handler for an error of the file system, which refuses a folder for results. */
export function refuseFolder(path: string): (error: NodeJS.ErrnoException) => never {
  return (error) => {
    throwIfDiskIsFull(error);
    throw new ClassError(`cannot write results to ${path} (${error.code}); name another folder`);
  };
}

/** A full disk is no mistake in the command. Every command reports it in the same way, with exit code 1. */
export function throwIfDiskIsFull(error: unknown): void {
  const { code }: Partial<NodeJS.ErrnoException> = error instanceof Error ? error : {};
  if (code === 'ENOSPC' || code === 'EDQUOT') throw error;
}

/** Windows neither changes nor replaces a file that a spreadsheet has open. Other errors pass through. */
export function refuseOpenFile(file: string, error: unknown): never {
  const { code, syscall }: Partial<NodeJS.ErrnoException> = error instanceof Error ? error : {};
  const isRenameDenied = syscall === 'rename' && (code === 'EPERM' || code === 'EACCES');
  const isOpen = code === 'EBUSY' || isRenameDenied;
  if (!isOpen) throw error;
  throw new ClassError(
    `cannot write ${file} (${code}); it may be open in a spreadsheet or another program. Close it, and run the command again, with --resume if it grades. No grade is lost`,
  );
}
