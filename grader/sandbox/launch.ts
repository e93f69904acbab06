/** The commands that start the grader's processes at each sandbox level. */
import { execFileSync } from 'node:child_process';
import { realpathSync } from 'node:fs';
import { atLeast, type SandboxLevel } from './level.ts';

/** `env` is the whole environment of the process. */
export interface Launch {
  readonly command: string;
  readonly args: readonly string[];
  readonly env: Readonly<Record<string, string | undefined>>;
}

export interface LaunchOptions {
  /** The built program. */
  readonly engine: string;
  /** The heap limit of the process, in megabytes. */
  readonly memoryMb: number;
  /** Other files and folders that the process may read. */
  readonly reads?: readonly string[];
  /** A program that the process may start, and the environment variable that holds its path. */
  readonly starts?: { readonly program: string; readonly variable: string };
}

/**
 * Almost all data of a run is short-lived. With a larger young generation and single-threaded garbage collection, a
 * grading takes a quarter less processor time.
 */
const FOR_SHORT_LIVED_DATA = ['--max-semi-space-size=64', '--single-threaded-gc'];

/**
 * Each new scenario makes V8 compile the hot functions again. Without inlining it compiles much less code, and a
 * grading takes a tenth less processor time.
 */
const FOR_VARIED_RUNS = '--no-turbo-inlining';

export function launch(level: SandboxLevel, options: LaunchOptions): Launch {
  const { memoryMb, reads = [], starts } = options;
  const engine = realpathSync(options.engine);
  const env = starts === undefined ? {} : { [starts.variable]: starts.program };
  const files = [engine, ...reads, ...Object.values(env)];
  const permissions = [
    ...[permissionFlag(), '--no-warnings', ...files.map((file) => `--allow-fs-read=${file}`)],
    ...(starts === undefined ? [] : ['--allow-child-process']),
  ];
  const flags = [
    '--enable-source-maps',
    ...FOR_SHORT_LIVED_DATA,
    FOR_VARIED_RUNS,
    `--max-old-space-size=${memoryMb}`,
    ...(atLeast(level, 'process') ? permissions : []),
  ];
  const node: Launch = {
    command: process.execPath,
    args: [...flags, engine],
    env: atLeast(level, 'process') ? env : { ...process.env, RAFT_LAB_SALT: undefined, ...env },
  };
  return level === 'os' ? confined(node, { files, memoryMb }) : node;
}

/** Older versions of Node use a different name for the flag. */
function permissionFlag(): string {
  return process.allowedNodeEnvironmentFlags.has('--permission')
    ? '--permission'
    : '--experimental-permission';
}

/** The address space that V8 reserves without using it, in megabytes. */
const RESERVED_MB = 8_192;

/**
 * Adds bubblewrap, which hides the network, other processes, and all files but the system's libraries, Node and
 * `files`.
 */
function confined(
  { command, args, env }: Launch,
  { files, memoryMb }: { readonly files: readonly string[]; readonly memoryMb: number },
): Launch {
  const readOnly = (path: string): string[] => ['--ro-bind', path, path];
  const ifThere = (path: string): string[] => ['--ro-bind-try', path, path];
  const bytes = (memoryMb + RESERVED_MB) * 1_048_576;
  return {
    command: 'bwrap',
    args: [
      ...['--unshare-all', '--die-with-parent', '--new-session', '--clearenv', '--cap-drop', 'ALL'],
      ...['/usr', '/lib', '/lib32', '/lib64', '/bin'].flatMap(ifThere),
      ...['--proc', '/proc', '--dev', '/dev', '--tmpfs', '/tmp', '--chdir', '/'],
      ...readOnly(realpathSync(command)),
      ...files.flatMap(readOnly),
      ...Object.entries(env).flatMap(([name, value = '']) => ['--setenv', name, value]),
      '--',
      ...['prlimit', `--as=${bytes}`, '--fsize=0', '--core=0', '--'],
      realpathSync(command),
      ...args,
    ],
    env: { PATH: process.env['PATH'] },
  };
}

/**
 * Checks whether a sandbox level works on this machine. An installed program may still lack permissions.
 *
 * @returns `null` if the level works, otherwise the problem and its solution.
 */
export function whyNot(level: SandboxLevel): string | null {
  if (level !== 'os') return null;
  const missing = ['bwrap', 'prlimit'].filter((program) => !works(program, ['--version']));
  if (process.platform !== 'linux') return 'it needs Linux; use --sandbox process';
  if (missing.length > 0) {
    return `${missing.join(' and ')} cannot be run; install ${missing.map((name) => PACKAGES[name]).join(' and ')}, or use --sandbox process`;
  }
  const { command, args, env } = launch('os', { engine: process.execPath, memoryMb: 64 });
  const version = [...args.slice(0, args.lastIndexOf('--') + 2), '--version'];
  if (works(command, version, env)) return null;
  return 'bwrap has no permission to isolate processes, as in many containers; use --sandbox process, and rely on the container';
}

const PACKAGES: Readonly<Record<string, string>> = {
  bwrap: 'bubblewrap',
  prlimit: 'util-linux',
};

function works(command: string, args: readonly string[], env?: Launch['env']): boolean {
  try {
    execFileSync(command, args, { stdio: 'ignore', ...(env === undefined ? {} : { env }) });
    return true;
  } catch {
    return false;
  }
}
