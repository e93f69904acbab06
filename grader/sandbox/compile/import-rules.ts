/** The files that a submission may import, and the messages for all others. No disk is needed, so a browser uses them too. */
import { isSystemFile } from '../files/system-files.ts';

export const EXTENSIONS: readonly string[] = ['.ts', '.mts', '.js', '.mjs', '.json'];

/** True for `.` and `..`, and for a path that starts with `./` or `../`. */
export function isRelative(specifier: string): boolean {
  return /^\.\.?(\/|$)/.test(specifier);
}

/** The files that an import path can mean. It may omit the extension or `index.ts`, or use `.js` for `.ts`. */
export function candidatesFor(wanted: string): readonly string[] {
  return [
    wanted,
    ...EXTENSIONS.map((extension) => wanted + extension),
    wanted.replace(/\.(m?)js$/, '.$1ts'),
    `${wanted}/index.ts`,
    `${wanted}/index.js`,
  ];
}

/** True for the files and folders that systems and tools add to a submission. */
export function isIgnored(name: string): boolean {
  return name.startsWith('.') || name === 'node_modules' || isSystemFile(name);
}

/**
 * True if a file of a bundle is the student's own. The others are the contract: its copy in the submission, or the
 * original in the kit.
 *
 * @param file - A path from the submission's folder, with `/`. On Windows, the kit can be on another drive. Its files
 *   then have absolute paths, which a source map writes as URLs.
 */
export function isOwnFile(file: string): boolean {
  const [first = ''] = file.split('/');
  // An absolute path begins with `file:`, with a drive such as `C:`, or with `/`. In the last case `first` is empty.
  const isAbsolute = /^(file:|[a-z]:|)$/i.test(first);
  return !isAbsolute && first !== '..' && first !== 'contract';
}

export function noSuchFile(specifier: string): string {
  return `there is no file "${specifier}". Check the spelling and capitalization.`;
}

export function dynamicImport(specifier: string): string {
  return `import("${specifier}") is asynchronous, and a handler cannot wait. Use \`import ... from\` at the top of the file.`;
}

export function notRelative(specifier: string, isOfNode: boolean): string {
  if (isOfNode) {
    return (
      `"${specifier}" is a Node.js module, which a server must not use. ` +
      'Remove the import. A handler gets data only from its arguments, and acts only through effects.'
    );
  }
  // `/etc/passwd`, `C:\raft\log.ts` or `https://…`
  const isAbsolute = /^[/\\]|:/.test(specifier);
  if (isAbsolute) return outside(specifier);
  return (
    `"${specifier}" is a package. A submission may import only its own files and the contract. ` +
    'Remove the import, or put the code into a file beside raft.ts and import it as "./file.ts".'
  );
}

export function outside(specifier: string): string {
  return (
    `"${specifier}" is outside the submission's folder. ` +
    'Move the file beside raft.ts and import it as "./file.ts".'
  );
}

/** The grader leaves out folders that tools create, because they can contain thousands of files. */
export function notHandedIn(specifier: string): string {
  return (
    `"${specifier}" is in a folder that is not part of a submission, such as node_modules or .git. ` +
    'Move the file beside raft.ts and import it as "./file.ts".'
  );
}
