/** The error for a machine or an installation that cannot grade. */

/** A part of the kit cannot start. It is never a verdict. The message says what failed and what to do. */
export class InstallationError extends Error {
  override readonly name = 'InstallationError';
}

/** An error that is known to be a bug in the kit, and not in a scenario. It is never a verdict. */
export class KitFault extends Error {}

/** The advice for a file of the kit that is missing or damaged. */
export const REINSTALL = 'Restore the files of the kit, or install it again.';

/** Returns a handler for `catch` that blames a part of the kit, such as "the specification", for any error. */
export function damaged(part: string): (error: unknown) => never {
  return (error) => {
    if (error instanceof InstallationError) throw error;
    const [reason] = (error instanceof Error ? error.message : `${error}`).split('\n');
    const lacksMemoryOrFiles = /out of memory|could not allocate|EMFILE/i.test(`${reason}`);
    if (lacksMemoryOrFiles) {
      throw new InstallationError(`${part} cannot be read (${reason}). Check \`ulimit -a\`.`);
    }
    throw new InstallationError(`${part} is missing or damaged (${reason}). ${REINSTALL}`);
  };
}

/** How a program ended. The result of `spawnSync` has these fields. */
export interface ProgramEnd {
  /** Set if the system could not start it. */
  readonly error?: (Error & { readonly code?: string | undefined }) | undefined;
  readonly status?: number | null;
  readonly signal?: string | null;
  readonly stderr?: string | null;
}

/** The maximum length of a quoted line. */
const QUOTE_MAX = 300;
/** A line that states an error, such as `TypeError: …`, `FATAL ERROR: …` or `# Fatal error in …`. */
const ERROR_LINE = /^(\w*Error\b|FATAL ERROR|# Fatal)/;

/** Says in one line why a program failed, in its own words if it wrote any. Leaves out stack traces. */
export function failureOf({ error, status, signal, stderr }: ProgramEnd): string {
  if (error !== undefined) return `the system cannot run it (${error.code ?? error.message})`;
  const lines = (stderr ?? '').split('\n').filter((line) => /\w/.test(line));
  const said = lines.find((line) => ERROR_LINE.test(line)) ?? lines[0];
  if (said !== undefined) return said.trim().slice(0, QUOTE_MAX).replace(/\.$/, '');
  return typeof signal === 'string'
    ? `it was ended by ${signal}`
    : `it ended with exit code ${status}`;
}
