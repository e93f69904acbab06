/** The grader as students get it: minified files without source maps and without the reference. */
import { existsSync } from 'node:fs';
import { readFile, writeFile } from 'node:fs/promises';
import { join, resolve } from 'node:path';
import { gzipSync } from 'node:zlib';
import { build, type Plugin } from 'esbuild';
import { SPEC_FILE, specSource } from '../conformance/spec-source.ts';
import { builtName, OPTIONS } from '../grade/build.ts';
import { KIT_FILE, thisKit } from '../grade/kit.ts';
import { buildViewerFile, VIEWER_FILES, viewerFileName } from '../grade/page.ts';
import { recordedStories, STORIES_FILE } from '../grade/recorded-stories.ts';
import { secretsAmong } from './secrets.ts';

/** The folder of a package, at the start of a path. */
const PACKAGE = /^(node_modules\/(?:@[^/]+\/)?[^/]+)\//;
const READER = 'grader/cli/reader.ts';

/** The built files, by their sources. */
const FILES: ReadonlyMap<string, string> = new Map([
  ['grader/cli/student-kit.ts', 'raft-lab.mjs'],
  ['grader/cli/worker.ts', builtName('grader/cli/worker.ts')],
  ['grader/cli/real-server.ts', builtName('grader/cli/real-server.ts')],
  [READER, builtName(READER)],
  ['grader/student-tests/worker.ts', builtName('grader/student-tests/worker.ts')],
]);

/** The built files of an autograder. */
export const AUTOGRADER_FILES: ReadonlyMap<string, string> = new Map([
  ['grader/cli/autograder-kit.ts', 'raft-lab.mjs'],
  ['grader/cli/worker.ts', builtName('grader/cli/worker.ts')],
  [READER, builtName(READER)],
]);

/**
 * Keeps esbuild out of a bundle. The commands import the installed package, which finds its own binary. Workers do not
 * use esbuild and must not import it, because a sandboxed process can read only its own file. For the same reason, the
 * reader bundles esbuild's code instead, and gets the binary's path from the grader.
 */
const installed: Plugin = {
  name: 'installed',
  setup(building) {
    building.onResolve({ filter: /^esbuild$/ }, ({ path }) => {
      return { path, external: true, sideEffects: false };
    });
  },
};

/**
 * Builds the grader into an existing folder.
 *
 * @param files - The built files, by their sources.
 * @throws Error if a file would contain a part of the kit that no student may get.
 */
export async function buildHandoutEngine(folder: string, files = FILES): Promise<void> {
  const packages = new Set<string>();
  const take = (entry: string, inputs: readonly string[]): void => {
    const secret = secretsAmong(inputs);
    if (secret.length > 0) {
      throw new Error(`${entry} imports ${secret.join(', ')}, which no student gets`);
    }
    for (const input of inputs) packages.add(PACKAGE.exec(input)?.[1] ?? '');
  };
  for (const [entry, name] of files) {
    const { metafile } = await build({
      ...OPTIONS,
      entryPoints: [entry],
      outfile: resolve(folder, name),
      banner: { js: `#!/usr/bin/env node\n${OPTIONS.banner.js}` },
      minify: true,
      // The panel is made from the reference, which students do not have. Their specification is already parsed.
      external: ['../mutants/panel.ts', 'web-tree-sitter'],
      plugins: entry === READER ? [] : [installed],
    });
    take(entry, Object.keys(metafile.inputs));
  }
  for (const source of VIEWER_FILES) {
    const { text, inputs } = await buildViewerFile(source);
    take(source, inputs);
    await writeFile(join(folder, viewerFileName(source)), text);
  }
  await writeFile(join(folder, STORIES_FILE), gzipSync(await recordedStories()));
  await writeFile(join(folder, SPEC_FILE), gzipSync(JSON.stringify(await specSource())));
  const { version, hash } = await thisKit();
  await writeFile(join(folder, KIT_FILE), JSON.stringify({ version, hash }));
  packages.delete('');
  await writeFile(join(folder, 'LICENSES.txt'), await licenses([...packages].sort()));
}

/** Returns the license texts of all bundled packages, which must ship with their code. */
async function licenses(packages: readonly string[]): Promise<string> {
  const texts = packages.map(async (folder) => {
    const path = ['LICENSE', 'LICENSE.md', 'license']
      .map((name) => join(OPTIONS.absWorkingDir, folder, name))
      .find((file) => existsSync(file));
    if (path === undefined) throw new Error(`${folder} has no license file`);
    return `${folder.replace('node_modules/', '')}\n\n${await readFile(path, 'utf8')}`;
  });
  return (await Promise.all(texts)).join(`\n${'-'.repeat(80)}\n\n`);
}
