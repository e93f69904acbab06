/** The names that a file of the work can have. They must survive a zip file and every file system. */
import { lab as lab2S } from '../../../labs/2S/lab.ts';
import { type Feature, modulesOf, SERVICE_FILE } from '../../run/lab.ts';
import { EXTENSIONS, isIgnored } from '../../sandbox/compile/import-rules.ts';
import { originalName } from '../../sandbox/files/saved-files.ts';
import type { SourceFiles } from '../lab-site.ts';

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

/** True for `kv.ts` and the files in `service/`. */
export function isOfService(path: string): boolean {
  return path === SERVICE_FILE || path.startsWith('service/');
}

/** The feature that needs a layer of labs 2F to 2H, or its contract; `null` for any other file. */
export function featureOfLayer(path: string): Feature | null {
  if (path.startsWith('disk/') || path === 'contract/disk.ts') return 'disks';
  return path.startsWith('extensions/') || path === 'contract/extensions.ts' ? 'steady' : null;
}

/** True for a TLA+ module or its configuration. */
export function isTla(path: string): boolean {
  return /\.(tla|cfg)$/.test(path);
}

/** Returns the module of a lab that a file is, also if a browser or Windows has renamed it: `specify (1).tla.txt`. */
export function moduleIn(path: string): string | undefined {
  const name = originalName(path.toLowerCase().replace(/^.*\/|(?<=\.tla)\.txt$/g, ''));
  return modulesOf([lab2S]).find((module) => module.toLowerCase() === name);
}

export function filesWhere(files: SourceFiles, isWanted: (path: string) => boolean): SourceFiles {
  return Object.fromEntries(Object.entries(files).filter(([path]) => isWanted(path)));
}

/** The first few names. */
export function listOf(names: readonly string[]): string {
  return [...names.slice(0, 5), ...(names.length > 5 ? ['…'] : [])].join(', ');
}
