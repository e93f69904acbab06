/**
 * The package that npm installs: the command and the library as built files, and everything that the command would
 * otherwise make from the sources. It has no secret that the students' folder lacks, so students may have it.
 */

import { join, posix } from 'node:path';
import { gzipSync } from 'node:zlib';
import { allLabs } from '../../../labs/optional.ts';
import { OPTIONS } from '../../grade/build.ts';
import type { FileMap } from '../../output/folder.ts';
import { ROOT } from '../../sandbox/root.ts';
import { autograderFiles } from './autograder.ts';
import { ALL_PROGRAMS, type Bundles, ENGINE, engineFiles, minified } from './engine.ts';
import { below, filesOf, zipped } from './files.ts';
import { referenceFingerprints } from './fingerprints.ts';
import { EXAMPLES, GO_FOLDER, kitFiles, kitGoModule, kitSkeleton, kitText } from './kit-files.ts';
import { relinked } from './links.ts';
import { PREBUILT } from './prebuilt.ts';
import { labPages, scenarioPage } from './scenario-page.ts';
import { readScripts } from './scenario-scripts.ts';
import { commonFiles, START_PAGE, STUDENT_PAGES } from './students.ts';
import { declarations } from './types.ts';

/** The files that pages of the manual show or describe, beside the example for etcd. */
const ATTACHMENTS = ['docs/examples/figure16.mts', 'docs/images/figure16.svg'];

/** The recipes for Slurm, Kubernetes and GitHub, which instructors copy. */
const RECIPES = ['grade.sbatch', 'grade-job.yaml', 'grade.yml'].map(
  (name) => `docs/examples/${name}`,
);

/** Returns the content of `dist/`. It has the layout of a students' folder, so the same code runs in both. */
export async function packageContent(): Promise<FileMap> {
  // The documented modules are the library.
  const { entryPoints }: { readonly entryPoints: readonly string[] } = JSON.parse(
    await kitText('typedoc.json'),
  );
  const command = 'grader/cli/entries/package-kit.ts';
  const scripts = await readScripts();
  const files = new Map([
    ...(await engineFiles({ command, programs: ALL_PROGRAMS, more: await library(entryPoints) })),
    ...below('lib', await declarations(entryPoints)),
    ...(await kitSkeleton()),
    ...(await kitGoModule(GO_FOLDER)),
    ...(await kitGoModule('docs/examples/etcd/')),
    ...(await kitFiles([...EXAMPLES, START_PAGE, ...STUDENT_PAGES, ...ATTACHMENTS, ...RECIPES])),
    [PREBUILT.students, zipped(await commonFiles({ lab2T: false }))],
    [PREBUILT.autograder, zipped(await autograderFiles())],
    [PREBUILT.fingerprints, JSON.stringify(await referenceFingerprints())],
    [PREBUILT.scripts, gzipSync(JSON.stringify(scripts))],
  ]);
  for (const lab of allLabs) {
    const handout = await kitText(`labs/${lab.id}/README.md`);
    for (const [path, text] of labPages(lab.id, handout, scenarioPage(lab, scripts)))
      files.set(path, text);
  }
  return new Map([...(await manual([...files.keys()])), ...files]);
}

/** The manual without the pages for contributors. It keeps only the links to itself and to the other files. */
async function manual(others: readonly string[]): Promise<FileMap> {
  const pages = (await filesOf(join(ROOT, 'docs')))
    .filter((path) => path.endsWith('.md') && !/^(api|contributors)\//.test(path))
    .map((path) => `docs/${path}`);
  // A link can also lead to a folder. That counts as shipped if a file in it is.
  const isShipped = (file: string): boolean =>
    [...pages, ...others].some((path) => `${path}/`.startsWith(`${file}/`));
  const files = new Map<string, string>();
  for (const page of pages) {
    const addressOf = (file: string): string | undefined =>
      isShipped(file) ? posix.relative(posix.dirname(page), file) : undefined;
    files.set(page, relinked(await kitText(page), page, addressOf));
  }
  return files;
}

/** Builds each module into `lib/`. The code that looks for other built files must lie beside them, in the engine. */
async function library(modules: readonly string[]): Promise<Bundles> {
  const entryPoints = modules.map((path) => ({ in: path, out: `${ENGINE}/${nameOf(path)}` }));
  const { files, inputs } = await minified('the library', {
    entryPoints,
    splitting: true,
    // A user's bundle can contain this code and the same banner, so this one declares other names.
    banner: { js: OPTIONS.banner.js.replaceAll('$createRequire', '$libraryRequire') },
    outdir: '.',
    outExtension: { '.js': '.mjs' },
    chunkNames: `${ENGINE}/library-[hash]`,
  });
  // Each file in `lib/` only exports its built module again.
  const exported = modules.map((path): [string, string] => {
    const root = '../'.repeat(path.split('/').length);
    const text = `export * from '${root}${ENGINE}/${nameOf(path)}.mjs';\n`;
    return [`lib/${path.replace(/\.ts$/, '.js')}`, text];
  });
  return { files: new Map([...files, ...exported]), inputs };
}

/** Returns the name of a built module: `library-grader-index` for `grader/index.ts`. */
function nameOf(module: string): string {
  return `library-${module.replace(/\.ts$/, '').replaceAll('/', '-')}`;
}
