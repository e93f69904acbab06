/** The names that a file of the work can have. They must survive a zip file and every file system. */
import { EXTENSIONS, isIgnored } from '../../sandbox/import-rules.ts';

const PATH_MAX = 200;

/** Returns a sentence for the user if a path cannot be that of a source file. */
export function nameProblem(path: string): string | null {
  const parts = path.split('/');
  if (!isSource(path)) return 'The name of a file must end in .ts, such as votes.ts.';
  if (path.length > PATH_MAX) return `The name of a file can have at most ${PATH_MAX} characters.`;
  if (parts.some((part) => part === '' || isIgnored(part)) || /[\\:*?"'`<>|\p{Cc}]/u.test(path)) {
    return `"${path}" cannot be the name of a file. Use letters, digits and dashes, such as vote-count.ts.`;
  }
  if (parts[0]?.toLowerCase() === 'contract')
    return 'The contract cannot be changed. Choose another folder.';
  return null;
}

export function isSource(path: string): boolean {
  return EXTENSIONS.some((extension) => path.endsWith(extension));
}
