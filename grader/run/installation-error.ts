/** The error for a machine or an installation that cannot grade. */

/** A part of the kit cannot start. It is never a verdict. The message says what failed and what to do. */
export class InstallationError extends Error {
  override readonly name = 'InstallationError';
}
