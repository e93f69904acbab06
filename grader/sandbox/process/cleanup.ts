/**
 * Starts processes and makes temporary folders that do not outlive the grader, however it ends.
 *
 * A killed grader cannot tidy up, and a process that hangs inside a call never notices that the grader is gone. So a
 * small shell waits at the other end of a pipe. When the grader ends, the system closes the pipe, and the shell kills
 * what is still running and removes the files.
 *
 * Windows has no such shell. There, the system itself ends the children of a process that is gone.
 */
import { type ChildProcess, type SpawnOptions, spawn } from 'node:child_process';
import { randomBytes } from 'node:crypto';
import { existsSync, mkdirSync, mkdtempSync, realpathSync, rmSync } from 'node:fs';
import { rm } from 'node:fs/promises';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import type { Writable } from 'node:stream';
import { InstallationError } from '../../run/installation-error.ts';
import type { Launch } from '../launch/launch.ts';

/**
 * The script of the shell. It keeps a list of process groups: the line `+ 12` adds one, and `- 12` removes it. When the
 * pipe is closed, it kills these groups, and removes the folder `$1`.
 */
const SHELL = `
trap '' HUP INT TERM
groups=' '
while read -r sign group; do
  case $sign in
    +) groups="$groups$group " ;;
    -) groups="\${groups%% $group *} \${groups#* $group }" ;;
  esac
done
for group in $groups; do kill -9 "-$group" 2>/dev/null; done
rm -rf -- "$1"
`;

const HAS_SHELL = process.platform !== 'win32';

/** The folder for all temporary files of this process, and the pipe to the shell. */
interface ProcessCleanup {
  readonly folder: string;
  readonly shell: Writable | null;
}

let cleanup: ProcessCleanup | null = null;

/**
 * Creates a folder that is removed when the grader exits.
 *
 * @throws {@link InstallationError} if the system's folder for temporary files is missing or cannot be written.
 */
export function temporaryFolder(): string {
  const { folder } = ensureCleanup();
  return inTemporary(() => {
    if (!existsSync(folder)) mkdirSync(folder, { mode: 0o700 });
    return mkdtempSync(join(folder, 'x'));
  });
}

/** Creates a temporary folder for `await using`, which removes it at the end of the block. */
export function scratchFolder(): { readonly path: string } & AsyncDisposable {
  const path = temporaryFolder();
  // On Windows, a killed process keeps its files open for a moment.
  const remove = (): Promise<void> => rm(path, { recursive: true, force: true, maxRetries: 5 });
  return { path, [Symbol.asyncDispose]: remove };
}

function inTemporary(action: () => string): string {
  const variable = HAS_SHELL ? 'TMPDIR' : 'TEMP';
  return orInstallationError(
    action,
    (code) =>
      `cannot write temporary files to ${tmpdir()} (${code}). Set ${variable} to a folder that you can write.`,
  );
}

function orInstallationError<T>(action: () => T, message: (code: unknown) => string): T {
  try {
    return action();
  } catch (error) {
    throw new InstallationError(message((error as NodeJS.ErrnoException).code), { cause: error });
  }
}

/**
 * Starts a process that is killed when the grader exits. The new process must wait for its first input, because the
 * cleanup shell learns of it only after it has started. If the grader exits before then, the new process sees the end
 * of its input and must exit by itself.
 */
export function start(
  { command, args, env }: Launch,
  options: Pick<SpawnOptions, 'stdio' | 'serialization'>,
): ChildProcess {
  const { shell } = ensureCleanup();
  // The process gets its own process group, so that its children can be killed with it.
  const child = orInstallationError(
    () => spawn(command, args, { ...options, env, detached: HAS_SHELL }),
    (code) => `the system refuses to start ${command} (${code}). Check its memory and its limits.`,
  );
  const { pid } = child;
  if (pid !== undefined) {
    shell?.write(`+ ${pid}\n`);
    child.once('exit', () => shell?.write(`- ${pid}\n`));
  }
  return child;
}

/** Kills a process and its children. */
export function kill(child: ChildProcess): void {
  const { pid } = child;
  if (pid === undefined || child.exitCode !== null || child.signalCode !== null) return;
  try {
    if (HAS_SHELL) process.kill(-pid, 'SIGKILL');
    else child.kill('SIGKILL');
  } catch {
    // The process has just ended.
  }
}

/** Chooses the folder and starts the shell, at the first call. */
function ensureCleanup(): ProcessCleanup {
  if (cleanup !== null) return cleanup;
  // Resolves symbolic links, because the sandbox compares paths.
  const parent = inTemporary(() => realpathSync.native(tmpdir()));
  const folder = join(parent, `raft-lab-kit-${randomBytes(8).toString('hex')}`);
  process.once('exit', () => removeIfPossible(folder));
  cleanup = { folder, shell: HAS_SHELL ? startShell(folder) : null };
  return cleanup;
}

/** Windows refuses to remove files that a process still has open. That must not change the exit code. */
function removeIfPossible(folder: string): void {
  try {
    rmSync(folder, { recursive: true, force: true });
  } catch {
    // The files stay in the system's folder for temporary files.
  }
}

function startShell(folder: string): Writable | null {
  const shell = spawn('/bin/sh', ['-c', SHELL, 'raft-lab', folder], {
    stdio: ['pipe', 'ignore', 'ignore'],
    detached: true,
  });
  shell.on('error', () => {});
  shell.unref();
  const { stdin } = shell;
  // There is no pipe if the system has no free file descriptors.
  if (!stdin) return null;
  stdin.on('error', () => {});
  // The pipe must not keep this process alive.
  if ('unref' in stdin && typeof stdin.unref === 'function') stdin.unref();
  return stdin;
}
