/**
 * The types for scenarios of lab 2T, made by the TypeScript compiler from the sources of the engine.
 *
 * Each file has the same path as in the kit, and contains only declarations with their comments. So the copied files of
 * `labs/` work with their imports unchanged, and editors show the documentation.
 */
import { readdir, readFile } from 'node:fs/promises';
import { join, sep } from 'node:path';
import { execa } from 'execa';
import { temporaryFolder } from '../grade/children.ts';

/** The declarations for `grader/index.ts`. */
const DOOR = `/**
 * The types that a scenario may use.
 *
 * @module
 */
export type { Rule } from './checkers/property.ts';
export type * from './run/scenario.ts';
`;

/** Returns the declarations by their paths, including `grader/index.ts`. */
export async function declarations(root: string): Promise<ReadonlyMap<string, string>> {
  const outDir = temporaryFolder();
  await execa({
    cwd: root,
    preferLocal: true,
  })`tsc --ignoreConfig --declaration --emitDeclarationOnly --noCheck
    --skipLibCheck --allowImportingTsExtensions --module nodenext --target es2023 --types node
    --rootDir . --outDir ${outDir} grader/run/scenario.ts grader/checkers/property.ts`;
  const files = new Map([['grader/index.ts', DOOR]]);
  for (const name of await readdir(join(outDir, 'grader'), { recursive: true })) {
    if (!name.endsWith('.d.ts')) continue;
    const path = `grader/${name
      .split(sep)
      .join('/')
      .replace(/\.d\.ts$/, '.ts')}`;
    files.set(path, await readFile(join(outDir, 'grader', name), 'utf8'));
  }
  return files;
}
