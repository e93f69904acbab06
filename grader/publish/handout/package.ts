/**
 * The package that npm installs: the command and the library as built files, and everything that the command would
 * otherwise make from the sources. It has no part of the solution, so students may have it.
 */
import { OPTIONS } from '../../grade/build.ts';
import { autograderFiles } from './autograder.ts';
import { ALL_PROGRAMS, type Bundles, ENGINE, engineFiles, minified } from './engine.ts';
import { below, type FileMap, zipped } from './files.ts';
import { referenceFingerprints } from './fingerprints.ts';
import { GO_FOLDER, kitFiles, kitGoModule, kitSkeleton, kitText } from './kit-files.ts';
import { PREBUILT } from './prebuilt.ts';
import { commonFiles, STUDENT_GUIDE, STUDENT_PAGES } from './students.ts';
import { EXAMPLES } from './tools.ts';
import { declarations } from './types.ts';

/** The guides that the help of the instructors' commands refers to, and their look-up pages. */
const INSTRUCTOR_PAGES = [
  'docs/autograders.md',
  'docs/class-options.md',
  'docs/classroom50.md',
  'docs/cli.md',
  'docs/class-lists.md',
  'docs/figure16.md',
  'docs/examples/figure16.mts',
  'docs/images/figure16.svg',
  'docs/gradebooks.md',
  'docs/grading-formats.md',
  'docs/handing-out.md',
  'docs/install.md',
  'docs/instructor-guide.md',
  'docs/course-file.md',
  'docs/late-days.md',
  'docs/library.md',
  'docs/limits.md',
  'docs/own-library.md',
  'docs/performance.md',
  'docs/regrading.md',
  'docs/results-folder.md',
  'docs/sandbox.md',
  'docs/scaling.md',
  'docs/scoring.md',
  'docs/submissions.md',
  'docs/wasm-protocol.md',
];

/** Returns the content of `dist/`. It has the layout of a students' folder, so the same code runs in both. */
export async function packageContent(): Promise<FileMap> {
  // The documented modules are the library.
  const { entryPoints }: { readonly entryPoints: readonly string[] } = JSON.parse(
    await kitText('typedoc.json'),
  );
  const command = 'grader/cli/entries/package-kit.ts';
  return new Map([
    ...(await engineFiles({ command, programs: ALL_PROGRAMS, more: await library(entryPoints) })),
    ...below('lib', await declarations(entryPoints)),
    ...(await kitSkeleton()),
    ...(await kitGoModule(GO_FOLDER)),
    ...(await kitGoModule('docs/examples/etcd/')),
    ...(await kitFiles([...EXAMPLES, STUDENT_GUIDE, ...STUDENT_PAGES, ...INSTRUCTOR_PAGES])),
    [PREBUILT.students, zipped(await commonFiles({ lab2T: false }))],
    [PREBUILT.autograder, zipped(await autograderFiles())],
    [PREBUILT.fingerprints, JSON.stringify(await referenceFingerprints())],
  ]);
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
  const exported = modules.map((path): [string, string] => {
    const root = '../'.repeat(path.split('/').length);
    const text = `export * from '${root}${ENGINE}/${nameOf(path)}.mjs';\n`;
    return [`lib/${path.replace(/\.ts$/, '.js')}`, text];
  });
  return { files: new Map([...files, ...exported]), inputs };
}

function nameOf(module: string): string {
  return `library-${module.replace(/\.ts$/, '').replaceAll('/', '-')}`;
}
