/** The version of this kit, and a hash of the code on which grades depend. */
import { existsSync } from 'node:fs';
import { readFile } from 'node:fs/promises';
import { join } from 'node:path';
import { fileURLToPath } from 'node:url';
import { sourceHash } from './source-hash.ts';

/** The kit that graded a submission. */
export interface Kit {
  /** The version in `package.json`. */
  readonly version: string;
  /** The hash of the code on which grades depend. */
  readonly hash: string;
  /** The version of Node.js. */
  readonly node: string;
}

/** The folders and files that are hashed. Code that prints or stores grades is not in them. */
export const SOURCES = [
  'grader/checkers',
  'grader/conformance',
  'grader/grade',
  'grader/run',
  'grader/sandbox',
  'grader/sim',
  'grader/tla',
  'grader/trace',
  'labs',
  'skeleton/contract',
  // The specification judges one scenario of each lab.
  'spec/Raft.tla',
];
/** The file that stores the version and hash where the kit ships as built code, without sources. */
export const KIT_FILE = 'kit.json';
const KEPT = `grader/engine/${KIT_FILE}`;
const ROOT = fileURLToPath(new URL('../../', import.meta.url));

export async function thisKit(): Promise<Kit> {
  const { version: node } = process;
  if (existsSync(join(ROOT, KEPT))) return { ...JSON.parse(await textOf(KEPT)), node };
  const { version }: { readonly version: string } = JSON.parse(await textOf('package.json'));
  return { version, hash: await sourceHash(SOURCES), node };
}

/** The last line of a grading. Two kits that print the same line have the same scenarios and rules. */
export function kitLine({ version, hash }: Kit): string {
  return `Version of the kit: ${version} (${hash.slice(0, 8)})`;
}

function textOf(path: string): Promise<string> {
  return readFile(join(ROOT, path), 'utf8');
}
