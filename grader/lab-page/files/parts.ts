/**
 * The work has parts that do not depend on each other: the Raft of lab 2, the service of lab 3, and the module and the
 * practice files of lab 2S. Loading or restoring one part leaves the others as they are.
 */
import { isServiceLab, type Lab, moduleOf, RAFT_FILE, SERVICE_FILE } from '../../run/lab.ts';
import { candidatesFor } from '../../sandbox/compile/import-rules.ts';
import type { SourceFiles } from '../lab-site.ts';
import { changedPaths } from './changes.ts';
import { filesWhere, isOfService, isTla, MODULE_FILE } from './file-names.ts';

export const WORK_PARTS = ['raft', 'service', 'module', 'practice'] as const;
export type WorkPart = (typeof WORK_PARTS)[number];

/** Captures a relative path in quotation marks, such as that of an import. */
const RELATIVE_PATH = /['"](\.\.?\/[^'"\n]*)['"]/g;

export function partsOfLab(lab: Pick<Lab, 'file'>): readonly WorkPart[] {
  if (moduleOf(lab) !== null) return ['module', 'practice'];
  return [isServiceLab(lab) ? 'service' : 'raft'];
}

/** The part to which a file belongs by its name. */
export function partByName(path: string): WorkPart {
  if (isTla(path)) return path === MODULE_FILE ? 'module' : 'practice';
  return isOfService(path) ? 'service' : 'raft';
}

/** The files of one part. A file that the student has added, and that only the service imports, is the service's. */
export function filesOfPart(
  files: SourceFiles,
  part: WorkPart,
  skeleton: SourceFiles,
): SourceFiles {
  const [ofRaft, ofService] = [importedBy([RAFT_FILE], files), importedBy([SERVICE_FILE], files)];
  return filesWhere(files, (path) => {
    const isServiceHelper = ofService.has(path) && !ofRaft.has(path) && !(path in skeleton);
    return (isServiceHelper ? 'service' : partByName(path)) === part;
  });
}

/** True if a part has nothing but files of the skeleton, with their original texts. */
export function isUntouched(files: SourceFiles, part: WorkPart, skeleton: SourceFiles): boolean {
  const entries = Object.entries(filesOfPart(files, part, skeleton));
  return entries.every(([path, text]) => text === skeleton[path]);
}

/** The parts in which two sets of files differ. */
export function changedParts(
  one: SourceFiles,
  other: SourceFiles,
  skeleton: SourceFiles,
): readonly WorkPart[] {
  const changed = changedPaths(one, other);
  return WORK_PARTS.filter((part) => {
    const files = { ...filesOfPart(one, part, skeleton), ...filesOfPart(other, part, skeleton) };
    return changed.some((path) => path in files);
  });
}

/** Returns `files`, but with some parts taken from `source`. */
export function withParts(
  files: SourceFiles,
  source: { readonly files: SourceFiles; readonly parts: readonly WorkPart[] },
  skeleton: SourceFiles,
): SourceFiles {
  const keptParts = WORK_PARTS.filter((part) => !source.parts.includes(part));
  const kept = keptParts.map((part) => filesOfPart(files, part, skeleton));
  const taken = source.parts.map((part) => filesOfPart(source.files, part, skeleton));
  // A file that a kept part imports is never removed, such as `assert.ts` for the service.
  const imported = importedBy(kept.flatMap(Object.keys), files);
  const shared = filesWhere(files, (path) => imported.has(path));
  return Object.assign({}, shared, ...kept, ...taken);
}

/** These paths, and those of all files that they import, also through others. */
export function importedBy(paths: readonly string[], files: SourceFiles): ReadonlySet<string> {
  const found = new Set(paths);
  // The loop also visits the paths that it adds.
  for (const path of found) {
    for (const [, specifier = ''] of files[path]?.matchAll(RELATIVE_PATH) ?? []) {
      const wanted = resolvePath(path, specifier);
      const file = [...candidatesFor(wanted), `${wanted}.d.ts`].find((one) =>
        Object.hasOwn(files, one),
      );
      if (file !== undefined) found.add(file);
    }
  }
  return found;
}

/** `../log.ts` in the file `service/state.ts` is `log.ts`. */
function resolvePath(importer: string, specifier: string): string {
  const names = importer.split('/').slice(0, -1);
  for (const name of specifier.split('/')) {
    if (name === '..') names.pop();
    else if (name !== '.' && name !== '') names.push(name);
  }
  return names.join('/');
}
