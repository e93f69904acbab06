/** An error that the instructor can fix. The message says what is wrong and what to do. */
export class ClassError extends Error {
  override readonly name = 'ClassError';
}

/** Returns a handler for an error of the file system, which refuses a folder for results. */
export function refuseFolder(path: string): (error: NodeJS.ErrnoException) => never {
  return ({ code }) => {
    throw new ClassError(`cannot write results to ${path} (${code}); name another folder`);
  };
}
