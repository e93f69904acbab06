/** The version of this kit, and a hash of the code on which grades depend. */
import { existsSync } from 'node:fs';
import { readFile } from 'node:fs/promises';
import { join } from 'node:path';
import { readableSpec } from '../formal/conformance/spec-source.ts';
import { damaged } from '../run/installation-error.ts';
import { ROOT } from '../sandbox/root.ts';
import { readableJudgeSource } from './judge-source.ts';
import { gradingCode, kitHash } from './kit-hash.ts';

/** The kit that graded a submission. */
export interface Kit {
  /** The version in `package.json`. */
  readonly version: string;
  /** The hash of the code on which grades depend, see `kit-hash.ts`. */
  readonly hash: string;
  /** The version of Node.js. */
  readonly node: string;
}

/** The file that stores the version and hash where the kit ships as built code. It lies beside that code. */
export const KIT_FILE = 'kit.json';

/** @throws InstallationError if a part of the kit is missing or damaged. */
export async function thisKit(): Promise<Kit> {
  const built = new URL(KIT_FILE, import.meta.url);
  const reading = existsSync(built) ? jsonOf(built) : computeFromSources();
  const { version, hash } = await reading.catch(damaged(`${KIT_FILE} or a source file of the kit`));
  return { version, hash, node: process.version };
}

async function computeFromSources(): Promise<Omit<Kit, 'node'>> {
  const [{ version }, code, ...specification] = await Promise.all([
    jsonOf(join(ROOT, 'package.json')),
    gradingCode(ROOT, process.env['RAFT_LAB_BUILT']),
    readableSpec(),
    readableJudgeSource(),
  ]);
  return { version, hash: kitHash(code, specification) };
}

/** The last line of a grading. Two kits that print the same line have the same scenarios and rules. */
export function kitLine({ version, hash }: Kit): string {
  return `Version of the kit: ${version} (${hash.slice(0, 8)})`;
}

async function jsonOf(file: URL | string): Promise<Omit<Kit, 'node'>> {
  return JSON.parse(await readFile(file, 'utf8'));
}
