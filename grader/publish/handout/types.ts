/**
 * Type declarations, made by the TypeScript compiler from the sources. They keep their comments, so editors show the
 * documentation.
 */

import { posix } from 'node:path';
import type { FileMap } from '../../output/folder.ts';
import { temporaryFolder } from '../../sandbox/process/cleanup.ts';
import { ROOT } from '../../sandbox/root.ts';
import { ADMINISTRATOR } from '../../trace/administrator.ts';
import { readFiles } from './files.ts';

/** The declarations for `grader/index.ts` in the students' folder. */
const SCENARIO_TYPES = `/**
 * The types that a scenario may use.
 *
 * @module
 */
export type { Rule } from './checkers/property.ts';
export type * from './run/scenario.ts';
export const ADMINISTRATOR = '${ADMINISTRATOR}';
`;

/**
 * Returns the types for scenarios of lab 2T. Each file has the same path as in the kit, so the copied files of `labs/`
 * work with their imports unchanged.
 */
export async function scenarioTypes(): Promise<FileMap> {
  const all = await declarations([
    'grader/run/scenario.ts',
    'grader/checkers/property.ts',
    'grader/checkers/history.ts',
  ]);
  const files = new Map<string, string | Uint8Array>([['grader/index.ts', SCENARIO_TYPES]]);
  for (const [path, text] of all) {
    if (path.startsWith('grader/')) files.set(path.replace(/\.d\.ts$/, '.ts'), text);
  }
  return files;
}

/** `from './log.ts'` or `import("../log.ts"`. The group is the path. */
const RELATIVE_IMPORT = /(?:from |import\()['"](\.[^'"]+\.ts)['"]/g;

/** Returns the `.d.ts` files of these modules, and of the modules that their declarations import. */
export async function declarations(modules: readonly string[]): Promise<FileMap> {
  const { execa } = await import('execa');
  const outDir = temporaryFolder();
  await execa({ cwd: ROOT, preferLocal: true })`tsc --ignoreConfig --declaration
    --emitDeclarationOnly --noCheck --skipLibCheck --allowImportingTsExtensions --newLine lf
    --module nodenext --target es2023 --types node --rootDir . --outDir ${outDir} ${modules}`;
  const all = await readFiles(outDir);
  // The compiler also writes declarations for everything that the code imports. Keep only those that are needed.
  const needed = new Map<string, string>();
  const add = (module: string): void => {
    const path = module.replace(/\.ts$/, '.d.ts');
    if (needed.has(path)) return;
    const text = Buffer.from(all.get(path) ?? '').toString();
    needed.set(path, text);
    for (const [, to = ''] of text.matchAll(RELATIVE_IMPORT)) {
      add(posix.join(posix.dirname(path), to));
    }
  };
  for (const module of modules) add(module);
  return needed;
}
