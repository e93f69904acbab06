/**
 * Resolves the imports of a submission. It may import its own files and the contract.
 *
 * Symbolic links are resolved first, so they cannot lead out of the folder.
 */
import { existsSync, realpathSync, statSync } from 'node:fs';
import { isBuiltin } from 'node:module';
import { basename, dirname, extname, join, relative, resolve, sep } from 'node:path';
import { InstallationError, REINSTALL } from '../../run/installation-error.ts';
import { CONTRACT_FILES } from '../files/contract.ts';
import { isInside } from '../files/paths.ts';
import { ROOT } from '../root.ts';
import {
  candidatesFor,
  EXTENSIONS,
  isIgnored,
  isRelative,
  noSuchFile,
  notHandedIn,
  notRelative,
  outside,
} from './import-rules.ts';

/** The place of the contract in a students' folder in Go, whose skeleton need not have it. */
export const ENGINE_CONTRACT = 'grader/engine/contract';

/**
 * Returns the folder of the kit's contract. It replaces a copy in the submission.
 *
 * @throws {@link InstallationError} if one of its files is missing.
 */
export function contractFolder(): string {
  const inEngine = join(ROOT, ENGINE_CONTRACT);
  const folder = existsSync(inEngine) ? inEngine : join(ROOT, 'skeleton/contract');
  // A student may have put a skeleton from before labs 2F to 2H in its place.
  const needed = CONTRACT_FILES.filter((file) => file !== 'extensions.ts' && file !== 'disk.ts');
  const missing = needed.map((file) => join(folder, file)).find((path) => !existsSync(path));
  if (missing !== undefined) throw new InstallationError(`${missing} is missing. ${REINSTALL}`);
  return realpathSync.native(folder);
}

export interface ImportRequest {
  /** The submission's folder, with symbolic links resolved. */
  readonly folder: string;
  /** The folder of the importing file. */
  readonly from: string;
  /** The text in the quotes. */
  readonly specifier: string;
  /** See {@link contractFolder}. */
  readonly contract: string;
}

/** A file, or the problem in a sentence for the student. */
export type Resolution =
  | { readonly path: string; readonly problem?: never }
  | { readonly path?: never; readonly problem: string };

/** Finds the file that an import means, or says why the submission may not import it. */
export function resolveImport(request: ImportRequest): Resolution {
  const { folder, from, specifier, contract } = request;
  if (!isRelative(specifier)) return { problem: notRelative(specifier, isBuiltin(specifier)) };

  const wanted = resolve(from, specifier);
  const kitContractFile = contractFile(wanted, contract);
  // A submission may have its own copy of the contract, as the skeleton does. The kit's file replaces that copy.
  if (kitContractFile !== null && isInside(join(folder, 'contract'), wanted))
    return { path: kitContractFile };

  // Look for the file, but only in the submission and in the kit's contract.
  const isAllowed = [folder, contract].some((allowed) => isInside(allowed, wanted));
  const found = isAllowed ? findFile(wanted) : null;
  if (found !== null && isInside(contract, found)) return { path: found };
  if (found !== null && isInside(folder, found)) {
    const parts = relative(folder, found).split(sep);
    if (parts.some(isIgnored)) return { problem: notHandedIn(specifier) };
    if (EXTENSIONS.includes(extname(found))) return { path: found };
    return {
      problem: `"${specifier}" is not a TypeScript, JavaScript or JSON file. Remove the import.`,
    };
  }

  // An import of the contract works even if its path leads nowhere, as after a student has moved the folder.
  if (kitContractFile !== null) return { path: kitContractFile };
  // If a file was found here, a symbolic link has led out of the folder.
  if (found !== null || !isAllowed) return { problem: outside(specifier) };
  return { problem: noSuchFile(specifier) };
}

function findFile(wanted: string): string | null {
  const found = candidatesFor(wanted).find((path) => existsSync(path) && statSync(path).isFile());
  return found === undefined ? null : realpathSync.native(found);
}

/** The contract's file for a path that ends in `contract`, `contract/index.ts`, `contract/raft.ts` and so on. */
function contractFile(wanted: string, contract: string): string | null {
  if (basename(wanted) === 'contract') return join(contract, 'index.ts');
  const file = `${basename(wanted).replace(/\.[jt]s$/, '')}.ts`;
  const isContractFile = basename(dirname(wanted)) === 'contract' && CONTRACT_FILES.includes(file);
  return isContractFile && existsSync(join(contract, file)) ? join(contract, file) : null;
}
