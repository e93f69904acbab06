/**
 * Installs the tools that only contributors need, unless they fit the lock file in this folder.
 *
 * Each command that needs them runs this file first, and vitest has it as a global setup.
 */
import { cpSync, existsSync, readFileSync, renameSync, rmSync } from 'node:fs';
import { join } from 'node:path';
import { execaSync } from 'execa';
import { draftFolderIn } from '../../grader/output/draft.ts';

const FOLDER = import.meta.dirname;
const LOCK = 'package-lock.json';
const PACKAGES = 'node_modules';

function isInstalled(): boolean {
  const used = join(FOLDER, PACKAGES, LOCK);
  return existsSync(used) && readFileSync(used).equals(readFileSync(join(FOLDER, LOCK)));
}

/**
 * Works in a draft, so that a command that is stopped, or that runs beside another, never leaves half the packages. The
 * next draft removes that of a stopped command.
 *
 * @returns npm's output if it has failed, or `null`.
 */
function install(): string | null {
  using draft = draftFolderIn(FOLDER);
  for (const name of ['package.json', LOCK]) cpSync(join(FOLDER, name), join(draft.path, name));
  const options = ['--prefix', draft.path, '--include=dev', '--ignore-scripts', '--loglevel=error'];
  const npm = execaSync('npm', ['ci', ...options], { reject: false });
  if (npm.failed) return npm.stderr || (npm.shortMessage ?? '');
  const [fresh, place] = [join(draft.path, PACKAGES), join(FOLDER, PACKAGES)];
  cpSync(join(FOLDER, LOCK), join(fresh, LOCK));
  try {
    renameSync(fresh, place);
  } catch {
    // The place has the packages of another command, or those of an earlier lock file.
    if (isInstalled()) return null;
    rmSync(place, { recursive: true, force: true });
    renameSync(fresh, place);
  }
  return null;
}

export function setup(): void {
  if (isInstalled()) return;
  console.error(
    "Installing the contributors' tools into .ci/tools/node_modules. This happens once.",
  );
  const failure = install();
  if (failure === null) return;
  console.error(
    `${failure}\ninstallation error: npm cannot install the contributors' tools. Remove the cause above, and repeat the command.`,
  );
  process.exit(2);
}

if (import.meta.main) setup();
