/**
 * Builds checked files of Go into a module.
 *
 * The build runs none of their code. It gets a new folder with these files and the kit's contract, and an environment
 * without the user's settings, a network or cgo. In a grading it has limits, and bubblewrap hides the machine from it.
 */
import { mkdir, rm, writeFile } from 'node:fs/promises';
import { dirname, join } from 'node:path';
import { InstallationError } from '../../run/installation-error.ts';
import { SubmissionError } from '../../run/submission-error.ts';
import { temporaryFolder } from '../process/cleanup.ts';
import { runLimited } from '../process/limited-run.ts';
import { type CompileProblem, compileError } from '../sandbox/checked.ts';
import { confinedBuild, type Launch, whyNot } from '../sandbox/launch.ts';
import { atLeast, type SandboxLevel } from '../sandbox/level.ts';
import { goLibrary } from './library.ts';
import { STANDARD_PACKAGES } from './rules.ts';
import { findGo } from './toolchain.ts';

type GoFiles = ReadonlyMap<string, string>;

/** The limits of a build in a grading. The solution needs 1 s and 100 MB. */
const LIMITS = { processorMs: 20_000, memoryMb: 1_024 } as const;
/** One text for both limits, because the machine decides which one comes first. */
const TOO_COSTLY = `the code takes more than ${LIMITS.processorMs / 1_000} s or ${LIMITS.memoryMb} MB to compile.`;
const MODULE = 'raft.wasm';
/** A program with everything that a submission may import. */
const EMPTY: GoFiles = new Map([
  [
    'raft.go',
    `package main\n${['raft/contract', ...STANDARD_PACKAGES].map((path) => `import _ "${path}"\n`).join('')}func main() {}\n`,
  ],
]);

/**
 * @param sandbox - The level of a grading. Without it, the build has no limits.
 * @param read - Reads the built file.
 * @throws {@link SubmissionError} if the code does not compile, or exceeds a limit.
 * @throws {@link InstallationError} if Go does not work.
 */
export async function buildGo(
  sources: GoFiles,
  sandbox: SandboxLevel | undefined,
  read: (path: string) => Promise<Buffer>,
): Promise<Buffer> {
  // The first build on a machine compiles the standard library. That must not count against a submission.
  if (sandbox !== undefined) await checkGo(sandbox);
  for (let attempt = 1; ; attempt++) {
    const built = await inModule(sources, async (folder) => {
      const end = await runLimited(command(folder, sandbox), sandbox === undefined ? null : LIMITS);
      // The path differs between gradings.
      const output = end.output.replaceAll(folder, '.');
      return end.why === 'done' ? read(join(folder, MODULE)) : { ...end, output };
    });
    if (Buffer.isBuffer(built)) return built;
    if (built.why !== 'failed') throw new SubmissionError(TOO_COSTLY);
    const problems = problemsIn(built.output, sources);
    if (problems.length > 0) throw compileError([...problems, ...leftOut(sources)]);
    // No line is to blame. Perhaps the disk is full, or the system has killed the compiler.
    await buildEmpty(sandbox);
    if (attempt === 2) throw new SubmissionError(failureText(built.output));
  }
}

const checked = new Map<SandboxLevel, Promise<void>>();

/** @throws {@link InstallationError} unless Go builds a module at this level. */
export function checkGo(sandbox: SandboxLevel): Promise<void> {
  const check = checked.get(sandbox) ?? buildEmpty(sandbox);
  checked.set(sandbox, check);
  return check;
}

async function buildEmpty(sandbox: SandboxLevel | undefined): Promise<void> {
  const { why, output } = await inModule(EMPTY, (folder) =>
    runLimited(command(folder, sandbox), null),
  );
  if (why === 'done') return;
  throw new InstallationError(
    `Go ${findGo().version} cannot build an empty Raft: ${output.trim()}`,
  );
}

async function inModule<T>(sources: GoFiles, action: (folder: string) => Promise<T>): Promise<T> {
  const folder = temporaryFolder();
  try {
    // bubblewrap needs the cache to exist. If that fails, the build says so.
    await mkdir(findGo().cache, { recursive: true }).catch(() => {});
    // Go ignores a folder whose name begins with a dot.
    await mkdir(join(folder, '.work'));
    for (const [path, text] of [...sources, ...Object.entries(goLibrary())]) {
      await mkdir(dirname(join(folder, path)), { recursive: true });
      await writeFile(join(folder, path), text);
    }
    return await action(folder);
  } finally {
    await rm(folder, { recursive: true, force: true });
  }
}

let canConfine: boolean | undefined;

function command(folder: string, sandbox: SandboxLevel = 'none'): Launch {
  const go = findGo();
  const flags = ['-buildmode=c-shared', '-buildvcs=false', '-trimpath', '-ldflags=-s -w'];
  const launch: Launch = {
    command: go.command,
    args: ['build', '-C', folder, ...flags, '-o', MODULE],
    env: {
      ...{ GOOS: 'wasip1', GOARCH: 'wasm', CGO_ENABLED: '0', GOPROXY: 'off', GOTOOLCHAIN: 'local' },
      ...{ GOENV: 'off', GOWORK: 'off', GOROOT: go.root, GOCACHE: go.cache },
      ...{ GOTMPDIR: join(folder, '.work'), GOPATH: join(folder, '.work') },
      // The tools are short-lived, so they need few collections.
      GOGC: '400',
      // Windows needs it for every program.
      SystemRoot: process.env['SystemRoot'],
    },
  };
  if (!atLeast(sandbox, 'process')) return launch;
  canConfine ??= whyNot('os') === null;
  if (!canConfine && sandbox !== 'os') return launch;
  return confinedBuild(launch, { reads: [go.root], writes: [folder, go.cache] });
}

/** Finds lines such as `./log.go:6:2: undefined: x`, with their indented details. */
function problemsIn(output: string, sources: GoFiles): readonly CompileProblem[] {
  const found = output.matchAll(/^\s*(?:\.[/\\])?(.+?\.go):(\d+)(?::\d+)?: (.*(?:\r?\n\t.*)*)/gm);
  return Array.from(found).flatMap(([, path = '', line, text = '']) => {
    const file = path.replaceAll('\\', '/');
    const lineText = sources.get(file)?.split('\n')[Number(line) - 1];
    if (lineText === undefined) return [];
    // Go names the folder of the standard library, which differs between machines.
    const short = text.replace(/ is not in std \(.*/, ' has no folder with .go files');
    return [{ text: short.replaceAll('\t', '    '), where: `${file}:${line}`, lineText }];
  });
}

/** Names the files that Go leaves out for WebAssembly, although `go test` may take them. */
function leftOut(sources: GoFiles): readonly CompileProblem[] {
  const text = 'Go builds a file with this ending only for that system. Rename it.';
  return [...sources.keys()]
    .filter((file) => /_(linux|darwin|windows|js|amd64|arm64)\.go$/.test(file))
    .map((where) => ({ text, where, lineText: '' }));
}

function failureText(output: string): string {
  if (/exactly one main package|^found packages/m.test(output)) {
    return 'each .go file beside raft.go must begin with `package main`.';
  }
  const lines = output.split(/\r?\n/).filter((line) => /^[^#]/.test(line));
  return `the code does not compile: ${lines.slice(0, 5).join('\n').replaceAll('\t', '    ')}`;
}
