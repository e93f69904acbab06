/** Compiles an instructor's file of private scenarios, without running it. */

import { readFile } from 'node:fs/promises';
import { relative } from 'node:path';
import { type BuildFailure, type BuildOptions, build, type Plugin } from 'esbuild';
import { PrivateScenarioError, type PrivateScript } from '../../run/private-script.ts';
import { checkCompiler } from '../../sandbox/compile/compiler.ts';
import { forbiddenUses } from '../../sandbox/compile/forbidden.ts';
import { instrument } from '../../sandbox/compile/instrument.ts';
import { decodeSource } from '../../sandbox/files/saved-files.ts';
import { LIBRARY_NAME, type ScenarioLibrary } from './load.ts';
import { placeAt } from './places.ts';

const LIBRARY = 'raft-lab-kit/scenario';
const EXPORTS_NAME = '$private';

/**
 * Bundles a file into one script, with a counter in each loop.
 *
 * The script does not contain the library `raft-lab-kit/scenario`. Each process hands it its own copy, so the package
 * need not be installed beside the file.
 *
 * @throws {@link PrivateScenarioError} if the file does not compile, or uses a clock or `Math.random`.
 */
export async function compilePrivate(
  { lab, path }: { readonly lab: string; readonly path: string },
  library: ScenarioLibrary,
): Promise<PrivateScript> {
  const [sourceMap = '', script = ''] = await bundled(path, {
    format: 'iife',
    globalName: EXPORTS_NAME,
    minifyWhitespace: true,
    sourcemap: 'external',
    plugins: [libraryOf(Object.keys(library))],
  });
  const file = relative(process.cwd(), path);
  const [use] = forbiddenUses(script);
  if (use !== undefined) {
    const place = placeAt({ sourceMap, insertions: [] }, use) ?? file;
    throw new PrivateScenarioError(
      `${place}: a scenario cannot use ${use.name}, because the same seed must give the same run. Use world.random, world.now and world.run.`,
    );
  }
  return { lab, file, sourceMap, ...instrument(script, EXPORTS_NAME) };
}

/** Returns the file and all that it imports as one module, which compiles on another machine with the same lines. */
export async function portableModule(path: string): Promise<string> {
  const [text = ''] = await bundled(path, {
    format: 'esm',
    sourcemap: 'inline',
    external: [LIBRARY],
  });
  return text;
}

/** Returns the texts of the output files. A source map comes first. */
async function bundled(path: string, options: BuildOptions): Promise<readonly string[]> {
  await checkCompiler();
  const entry: Plugin = {
    name: 'files',
    setup({ onResolve, onLoad }) {
      // Not the path, because esbuild reads an entry point with `*` as a pattern.
      onResolve({ filter: /^\$entry$/ }, () => ({ path }));
      onLoad({ filter: /\.[cm]?ts$/, namespace: 'file' }, async (source) => {
        const contents = decodeSource(await readFile(source.path));
        return contents === null ? null : { contents, loader: 'ts' };
      });
    },
  };
  const { outputFiles } = await build({
    ...options,
    absWorkingDir: process.cwd(),
    entryPoints: ['$entry'],
    outfile: 'private.js',
    bundle: true,
    write: false,
    platform: 'neutral',
    mainFields: ['module', 'main'],
    target: 'es2022',
    tsconfigRaw: {},
    sourcesContent: false,
    legalComments: 'none',
    logLevel: 'silent',
    plugins: [entry, ...(options.plugins ?? [])],
  }).catch((failure: BuildFailure) => {
    throw toScenarioError(failure, path);
  });
  return outputFiles.map(({ text }) => text);
}

/** Turns the first error of a failed build into an error for the instructor, with its file and line. */
function toScenarioError(
  { errors = [], message }: BuildFailure,
  path: string,
): PrivateScenarioError {
  const { location = null, text = message } = errors[0] ?? {};
  const place =
    location === null ? relative(process.cwd(), path) : `${location.file}:${location.line}`;
  // esbuild writes the namespace of `libraryOf` before the library's name, which the instructor never typed.
  return new PrivateScenarioError(`${place}: ${text.replace(`kit:${LIBRARY}`, LIBRARY)}`);
}

/**
 * Returns a plugin that stands in for the library. It declares each export, so that the compiler finds a misspelled
 * import.
 */
function libraryOf(names: readonly string[]): Plugin {
  const lines = names.map(
    (name) => `export const ${name} = /* @__PURE__ */ ${LIBRARY_NAME}('${name}');`,
  );
  return {
    name: 'library',
    setup({ onResolve, onLoad }) {
      // Of all imports from the kit's package and from Node.js, only the library is allowed.
      onResolve({ filter: /^(raft-lab-kit($|\/)|node:)/ }, ({ path }) =>
        path === LIBRARY
          ? { path, namespace: 'kit' }
          : { errors: [{ text: `a scenario cannot import ${path}. Import ${LIBRARY}.` }] },
      );
      onLoad({ filter: /^/, namespace: 'kit' }, () => ({ contents: lines.join('\n') }));
    },
  };
}
