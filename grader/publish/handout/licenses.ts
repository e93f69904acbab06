/** The licenses of bundled packages, which must ship with their code. */
import { readFile } from 'node:fs/promises';
import { join } from 'node:path';
import { listFolder } from '../../sandbox/files/list-folder.ts';
import { ROOT } from '../../sandbox/root.ts';
import { kitText } from './kit-files.ts';

/**
 * The folder of the innermost package in a path, and the name of that package. In `node_modules/@a/b/index.js`, they
 * are `node_modules/@a/b` and `@a/b`.
 */
const PACKAGE = /^(?<folder>(?:.*\/)?node_modules\/(?<name>(?:@[^/]+\/)?[^/]+))\//;
const LEGAL_FILE = /^(licen[cs]e|notice|copying)\b/i;

/**
 * Returns the text of `LICENSES.txt`.
 *
 * @param inputs - The bundled files as esbuild lists them: relative to the kit, and with `/`.
 */
export async function licensesOf(inputs: readonly string[]): Promise<string> {
  const names = new Map<string, string>();
  for (const input of inputs) {
    const { folder, name } = PACKAGE.exec(input)?.groups ?? {};
    if (folder !== undefined && name !== undefined) names.set(folder, name);
  }
  // The first package with each text. A later package with the same text only refers to it.
  const firstWith = new Map<string, string>();
  const parts: string[] = [];
  for (const [folder, name] of [...names].sort()) {
    const text = await legalText(folder);
    const first = firstWith.get(text);
    if (first === undefined) firstWith.set(text, name);
    parts.push(`${name}\n\n${first === undefined ? text : `The same text as for ${first}.\n`}`);
  }
  return parts.join(`\n${'-'.repeat(80)}\n\n`);
}

async function legalText(folder: string): Promise<string> {
  const files = (await listFolder(join(ROOT, folder))).filter((file) => LEGAL_FILE.test(file));
  if (files.length === 0) return declaredLicense(folder);
  const texts = files.sort().map((file) => readFile(join(ROOT, folder, file), 'utf8'));
  return (await Promise.all(texts)).join('\n').replaceAll('\r\n', '\n');
}

/** For a package without a license file. The Apache license names no author, so the copy in `ses` serves for all. */
async function declaredLicense(folder: string): Promise<string> {
  const { license, author } = JSON.parse(await kitText(`${folder}/package.json`));
  if (license !== 'Apache-2.0') throw new Error(`${folder} has no license file`);
  return `Copyright ${author}\n\n${await kitText('node_modules/ses/LICENSE')}`;
}
