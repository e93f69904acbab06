/** The version of this kit, and a hash of the code on which grades depend. */
import { createHash } from 'node:crypto';
import { existsSync } from 'node:fs';
import { readdir, readFile } from 'node:fs/promises';
import { join } from 'node:path';
import { fileURLToPath } from 'node:url';

/** The kit that graded a submission. */
export interface Kit {
  /** The version in `package.json`. */
  readonly version: string;
  /** The hash of the code on which grades depend. */
  readonly hash: string;
  /** The version of Node.js. */
  readonly node: string;
}

/** The folders whose code is hashed. Code that prints or stores grades is not in them. */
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
];
/** The specification, which judges one scenario of each lab. */
const SPECIFICATION = 'spec/Raft.tla';
/** The file that stores the version and hash where the kit ships as built code, without sources. */
export const KIT_FILE = 'kit.json';
const KEPT = `grader/engine/${KIT_FILE}`;
const ROOT = fileURLToPath(new URL('../../', import.meta.url));
const CODE = /\.(m?[jt]s|tla|cfg)$/;
const TEST = /[.]test[.]ts$|test-helper|(^|[\\/])testing[.]ts$/;

export async function thisKit(): Promise<Kit> {
  const { version: node } = process;
  if (existsSync(join(ROOT, KEPT))) return { ...JSON.parse(await textOf(KEPT)), node };
  const { version }: { readonly version: string } = JSON.parse(await textOf('package.json'));
  const hash = createHash('sha256');
  const files = [SPECIFICATION];
  for (const folder of SOURCES) {
    const names = await readdir(join(ROOT, folder), { recursive: true });
    const code = names.filter((name) => CODE.test(name) && !TEST.test(name)).sort();
    files.push(...code.map((name) => `${folder}/${name}`));
  }
  for (const file of files) {
    const content = await readFile(join(ROOT, file));
    hash.update(`${file}\0${content.length}\0`).update(content);
  }
  return { version, hash: hash.digest('hex'), node };
}

/** The last line of a grading. Two kits that print the same line have the same scenarios and rules. */
export function kitLine({ version, hash }: Kit): string {
  return `Version of the kit: ${version} (${hash.slice(0, 8)})`;
}

function textOf(path: string): Promise<string> {
  return readFile(join(ROOT, path), 'utf8');
}
