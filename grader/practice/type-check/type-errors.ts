/** Finds the type errors that can change the behaviour of a Raft or a service, with the TypeScript checker. */
import { once } from 'node:events';
import { existsSync } from 'node:fs';
import { writeFile } from 'node:fs/promises';
import { createRequire } from 'node:module';
import { dirname, join, relative, sep } from 'node:path';
import { text } from 'node:stream/consumers';
import { codeIn } from '../../grade/code.ts';
import { RAFT_FILE } from '../../run/lab.ts';
import type { MainFile } from '../../run/lab-kinds.ts';
import { contractFolder } from '../../sandbox/compile/resolve.ts';
import { isInside, realFolder } from '../../sandbox/files/paths.ts';
import { kill, scratchFolder, start } from '../../sandbox/process/cleanup.ts';
import { canChangeBehaviour, diagnosticsIn, shortMessage } from './diagnostics.ts';
import { BUILT_INS, COMPILER_OPTIONS, GLOBALS } from './submission-types.ts';

const CHECKER_OPTIONS = {
  ...COMPILER_OPTIONS,
  lib: BUILT_INS,
  forceConsistentCasingInFileNames: false,
  strictPropertyInitialization: false,
  useUnknownInCatchVariables: false,
} as const;

/**
 * Checks the main files and the files that they import, in another process. The student's `tsconfig.json` does not count.
 *
 * @returns One line `file:line: message` for each error; none without TypeScript, and none after an abort.
 */
export async function typeErrors(
  folder: string,
  signal: AbortSignal,
  parts: readonly MainFile[] = [RAFT_FILE],
): Promise<readonly string[]> {
  // The compiler of another language has already checked its part.
  const mains = parts.filter((main) => !codeIn(folder, main).isModule);
  if (mains.length === 0) return [];
  const root = realFolder(folder);
  const tsc = checkerFor(root);
  if (tsc === null) return [];
  const lines = new Set<string>();
  for (const error of diagnosticsIn(await checkerOutput(tsc, { root, mains }, signal))) {
    if (!isInside(root, error.path) || !(await canChangeBehaviour(error))) continue;
    const file = relative(root, error.path).replaceAll(sep, '/');
    lines.add(`${file}:${error.line}: ${shortMessage(error)}`);
  }
  return signal.aborted ? [] : [...lines];
}

/** Returns the path of `tsc`. The installed package has none, but the students' folder around the Raft does. */
function checkerFor(root: string): string | null {
  for (const from of [import.meta.url, join(root, 'raft.ts')]) {
    try {
      return join(createRequire(from).resolve('@typescript/native/package.json'), '../bin/tsc');
    } catch {
      // TypeScript is optional.
    }
  }
  return null;
}

async function checkerOutput(
  tsc: string,
  { root, mains }: { readonly root: string; readonly mains: readonly MainFile[] },
  signal: AbortSignal,
): Promise<string> {
  await using scratch = scratchFolder();
  const project = scratch.path;
  // A submission without a copy of the contract gets the kit's.
  const compilerOptions = { ...CHECKER_OPTIONS, rootDirs: [root, dirname(contractFolder())] };
  const files = [...mains.map((main) => join(root, main)).filter(existsSync), 'globals.d.ts'];
  await writeFile(join(project, 'globals.d.ts'), GLOBALS);
  await writeFile(join(project, 'tsconfig.json'), JSON.stringify({ compilerOptions, files }));
  // One thread leaves the other cores to the scenarios.
  const args = [tsc, '--project', project, '--pretty', 'false', '--singleThreaded'];
  const launch = { command: process.execPath, args, env: process.env };
  const checker = start(launch, { stdio: ['ignore', 'pipe', 'ignore'] });
  try {
    const output = checker.stdout === null ? '' : text(checker.stdout);
    await once(checker, 'close', { signal });
    return await output;
  } catch {
    kill(checker);
    return '';
  }
}
