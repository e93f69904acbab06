/**
 * Rules for the names of the student's files: which are allowed, and which labs they belong to. An allowed name is
 * valid in a zip file and on every file system.
 */
import { type Feature, SERVICE_FILE } from '../../run/lab.ts';
import { EXTENSIONS, isIgnored } from '../../sandbox/compile/import-rules.ts';
import type { SourceFiles } from '../lab-site.ts';

/** The module of lab 2S. To import the lab would add it to the script in the page's HTML. */
export const MODULE_FILE = 'Specify.tla';
const PATH_MAX = 200;
/** Matches a character that Windows forbids in a name, a quotation mark of any kind, or a control character. */
const FORBIDDEN_CHARACTER = /[\\:*?"'`<>|\p{Cc}]/u;

/** Returns a sentence for the user if a path cannot be that of a source file. */
export function nameProblem(path: string): string | null {
  const parts = path.split('/');
  if (!isSource(path)) return 'The name of a file must end in .ts, such as votes.ts.';
  if (path.length > PATH_MAX) return `The name of a file can have at most ${PATH_MAX} characters.`;
  if (parts.some((part) => part === '' || isIgnored(part)) || FORBIDDEN_CHARACTER.test(path)) {
    return `"${path}" cannot be the name of a file. Use letters, digits and dashes, such as vote-count.ts.`;
  }
  if (parts[0]?.toLowerCase() === 'contract')
    return 'The contract cannot be changed. Choose another folder.';
  return null;
}

export function isSource(path: string): boolean {
  return EXTENSIONS.some((extension) => path.endsWith(extension));
}

/** True for `kv.ts` and the files in `service/`. */
export function isOfService(path: string): boolean {
  return path === SERVICE_FILE || path.startsWith('service/');
}

/**
 * Tells which feature a file belongs to, if only labs 2F to 2H need it. These labs add layers: functions that wrap a
 * Raft, and replace some of its handlers. Those in `extensions/` belong to `steady` (labs 2F and 2G), and those in
 * `disk/` to `disks` (lab 2H). Returns `null` for any other file.
 */
export function featureOfLayer(path: string): Feature | null {
  if (path.startsWith('disk/') || path === 'contract/disk.ts') return 'disks';
  return path.startsWith('extensions/') || path === 'contract/extensions.ts' ? 'steady' : null;
}

/** True for a TLA+ module or its configuration. */
export function isTla(path: string): boolean {
  return /\.(tla|cfg)$/.test(path);
}

export function filesWhere(files: SourceFiles, isWanted: (path: string) => boolean): SourceFiles {
  return Object.fromEntries(Object.entries(files).filter(([path]) => isWanted(path)));
}

/** Joins the first five names for a message. An ellipsis stands for the rest. */
export function listOf(names: readonly string[]): string {
  return [...names.slice(0, 5), ...(names.length > 5 ? ['…'] : [])].join(', ');
}
