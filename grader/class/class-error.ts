/** An error that the instructor can fix. The message says what is wrong and what to do. */
export class ClassError extends Error {
  override readonly name = 'ClassError';
}
