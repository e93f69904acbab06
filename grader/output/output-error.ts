/** The refusal of a file or folder as an output. */

/** Nothing was written. The message says why, and what to do. */
export class OutputError extends Error {
  override readonly name = 'OutputError';
}
