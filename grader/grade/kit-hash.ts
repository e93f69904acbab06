/**
 * The hash of everything that decides a grade: code, packages and the specification.
 *
 * The bundler follows the imports from a few entry points, so a new file is covered without being listed here. Its
 * output has no comments, types, formatting or unused functions, so these do not change the hash.
 */
import { createHash } from 'node:crypto';
import { existsSync, readFileSync, realpathSync } from 'node:fs';
import { isBuiltin } from 'node:module';
import { dirname, join, relative, sep } from 'node:path';
import type { Plugin } from 'esbuild';
import { cachedJson } from '../base/cached-json.ts';
import { checkCompiler } from '../sandbox/compile/compiler.ts';
import { checksumOf } from '../sandbox/files/contract.ts';
import { listFolderSync } from '../sandbox/files/list-folder.ts';

/** The code that finds, compiles, plays and scores a submission. */
const ENTRY_POINTS = [
  'grader/class/intake/cohort.ts',
  'grader/class/intake/find-raft.ts',
  'grader/class/grade-one.ts',
  'grader/cli/entries/module-worker.ts',
  'grader/cli/entries/reader.ts',
  'grader/cli/entries/worker.ts',
  'grader/grade/session.ts',
  'skeleton/contract/index.ts',
];

/** The folders and files that the entry points import, but that cannot change a verdict or a point. */
export const UNHASHED = [
  // They describe runs and grades.
  'grader/run/report/',
  'grader/base/text/columns.ts',
  'grader/base/text/similar-words.ts',
  'grader/base/text/visible.ts',
  'grader/base/text/words.ts',
  'grader/grade/formats/',
  'grader/class/formats/',
  'grader/service/report/',
  'grader/viewer/',
  'grader/class/feedback/',
  'grader/formal/conformance/code-text.ts',
  'grader/formal/conformance/explained.ts',
  'grader/formal/conformance/explanation.ts',
  'grader/formal/conformance/unspecified.ts',
  'grader/worker/describe/',
  // They serve other commands.
  'grader/run/search/exhaustive.ts',
  'grader/run/search/file.ts',
  'grader/run/search/newest-lab.ts',
  'grader/run/search/numbered.ts',
  'grader/run/search/path.ts',
  'grader/run/search/remembered.ts',
  'grader/run/search/search.ts',
  'grader/run/search/shortest-run.ts',
  'grader/run/search/shrink.ts',
  'grader/run/search/simplify.ts',
  'grader/run/search/state-space.ts',
  'grader/run/search/worlds.ts',
  'grader/worker/practice-console.ts',
  'grader/worker/stopwatch.ts',
  'grader/worker/reproduce/',
  'grader/grade/questions/',
  'grader/worker/reader/trace-files.ts',
  // They find similar code.
  'grader/class/similar/fingerprints.ts',
  'grader/class/similar/similar.ts',
  'grader/class/similar/syntax-file.ts',
  // They examine the machine and the installation.
  'grader/formal/conformance/spec-source.ts',
  'grader/grade/judge-source.ts',
  'grader/grade/go/cache.ts',
  'grader/grade/machine/',
  'grader/sandbox/process/capacity.ts',
  'grader/sandbox/process/startup.ts',
  'grader/run/installation-error.ts',
  'grader/sandbox/compile/compiler.ts',
  'grader/sandbox/launch/machine-fault.ts',
  'grader/sandbox/launch/user-limits.ts',
];

export interface GradingCode {
  /** The SHA-256 of all code of the kit that decides a grade. */
  readonly script: string;
  /**
   * The checksums of the skeletons' stubs, and of the library that is compiled into a Raft in Go. An untouched skeleton
   * beside a Raft does not count as a second Raft.
   */
  readonly skeleton: readonly string[];
  /** The files in the script, relative to the root. */
  readonly files: readonly string[];
  /** The installed packages that the script needs, directly or not, such as `ses@2.3.0`. */
  readonly packages: readonly string[];
}

/**
 * Returns a SHA-256 in hexadecimal.
 *
 * @param specification - The parsed TLA+ modules that judge runs and exercises.
 */
export function kitHash(
  { script, skeleton, packages }: GradingCode,
  specification: object,
): string {
  // The fields `at` are positions in the specification's files. A new comment would move them.
  const text = JSON.stringify([script, skeleton, packages, specification]);
  return sha256(text.replaceAll(/"at":\{[^{}]*\}/g, ''));
}

function sha256(text: string): string {
  return createHash('sha256').update(text).digest('hex');
}

/**
 * Collects the code that decides a grade.
 *
 * @param folder - The root of the kit's sources.
 * @param build - The folder of a build of these sources. The bundle is cached there, because making it takes a second.
 */
export async function gradingCode(folder: string, build?: string): Promise<GradingCode> {
  const root = realpathSync.native(folder);
  const bundle = (): Promise<BundledCode> => bundleGradingCode(root);
  const code =
    build === undefined
      ? await bundle()
      : await cachedJson(join(build, 'grading-code.json'), bundle);
  return { ...code, skeleton: skeletonChecksums(join(root, 'skeleton')) };
}

type BundledCode = Omit<GradingCode, 'skeleton'>;

async function bundleGradingCode(root: string): Promise<BundledCode> {
  await checkCompiler();
  const { build } = await import('esbuild');
  const contents = ENTRY_POINTS.map((file, at) => `export * as entry${at} from './${file}';`);
  const { outputFiles, metafile } = await build({
    stdin: { contents: contents.join('\n'), resolveDir: root },
    absWorkingDir: root,
    bundle: true,
    write: false,
    metafile: true,
    format: 'esm',
    platform: 'node',
    packages: 'external',
    minifyWhitespace: true,
    legalComments: 'none',
    tsconfigRaw: {},
    logLevel: 'silent',
    plugins: [withoutUnhashed(root)],
  });
  const [output] = Object.values(metafile.outputs);
  const { imports = [], inputs = {} } = output ?? {};
  const names = imports
    .filter(({ path }) => !isBuiltin(path))
    .flatMap(({ path }) => PACKAGE.exec(path) ?? []);
  return {
    script: sha256(outputFiles.map(({ text }) => text.replace(PROSE, '')).join('')),
    files: Object.keys(inputs),
    packages: [...collectPackages(names, root)].sort(),
  };
}

/** Matches a string literal of JavaScript. */
const TEXT = /`(?:[^`\\]|\\.)*`|"(?:[^"\\]|\\.)*"|'(?:[^'\\]|\\.)*'/s.source;
/**
 * Matches the titles and stories of scenarios, and the goals of steps, in the bundle. They change no grade, so the hash
 * leaves them out.
 */
const PROSE = new RegExp(`\\b(?:title|story|goal):(?:${TEXT})`, 'gs');

const SOURCE_FILE = /\.(ts|go|tla)$/;
/** Matches tests, such as `log.test.ts` and `log_test.go`, and the contract in TypeScript, which the bundle covers. */
const TEST_OR_CONTRACT = /\.test|_test\.go$|^contract/;

function skeletonChecksums(folder: string): readonly string[] {
  const names = listFolderSync(folder, { recursive: true }).filter(
    (name) => SOURCE_FILE.test(name) && !TEST_OR_CONTRACT.test(name),
  );
  // A checksum ignores comments. Go's directives look like comments but change the build, so they lose their slashes.
  const codeOf = (name: string): string =>
    readFileSync(join(folder, name), 'utf8').replaceAll('//go:', 'go:');
  return names.map((name) => checksumOf(codeOf(name))).sort();
}

/** The name of the package in an import, such as `@noble/hashes` in `@noble/hashes/sha2.js`. */
const PACKAGE = /^(?:@[^/]+\/)?[^./][^/]*/;

/** Returns a plugin that keeps the files of {@link UNHASHED} out of the bundle. */
function withoutUnhashed(root: string): Plugin {
  // Each call of the plugin takes time. So a filter first selects the imports that contain the last part of such a
  // path, such as `/report/` or `/feedback.ts`.
  const lastParts = UNHASHED.map((path) => path.replace(/^.*\/(?=.)/, '/'));
  const filter = new RegExp(lastParts.map((part) => part.replace('.', '\\.')).join('|'));
  return {
    name: 'unhashed',
    setup(building) {
      building.onResolve({ filter }, ({ path, resolveDir }) => {
        const file = relative(root, join(resolveDir, path)).replaceAll(sep, '/');
        if (!UNHASHED.some((unhashed) => file.startsWith(unhashed))) return null;
        // All these imports get the same placeholder as their path, so the real paths do not change the hash.
        return { path: '.', external: true, sideEffects: false };
      });
    },
  };
}

/** Adds the packages and their dependencies to `found`. Optional dependencies differ by platform, and do not count. */
function collectPackages(
  names: readonly string[],
  from: string,
  found = new Set<string>(),
): Set<string> {
  for (const name of names) {
    const file = packageFile(name, from);
    const { version, dependencies = {} } = JSON.parse(readFileSync(file, 'utf8'));
    if (found.has(`${name}@${version}`)) continue;
    found.add(`${name}@${version}`);
    collectPackages(Object.keys(dependencies), dirname(file), found);
  }
  return found;
}

/** Looks for a package as Node does. Node's own function cannot, because most packages do not export this file. */
function packageFile(name: string, from: string): string {
  const file = join(from, 'node_modules', name, 'package.json');
  if (existsSync(file)) return realpathSync(file);
  if (dirname(from) === from) throw new Error(`the package ${name} is missing`);
  return packageFile(name, dirname(from));
}
