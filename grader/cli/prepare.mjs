/**
 * npm's script `prepare`. It builds the package if npm installs the kit from a git URL or from a folder.
 *
 * npm also runs it after `npm ci`, where a clone needs no build. It is JavaScript, because no package may be installed
 * yet.
 *
 * @module
 */
import { execFileSync } from 'node:child_process';
import { cpSync, existsSync, lstatSync, mkdirSync, realpathSync, unlinkSync } from 'node:fs';
import { join } from 'node:path';

const { env } = process;
const clone = realpathSync('.');
const project = realpathSync(env['npm_config_local_prefix'] ?? clone);

// `npm ci`, `npx` and `npm pack` work on the clone itself. `npm pack` builds with the script `prepack`.
if (project !== clone) {
  if (!existsSync('node_modules/esbuild')) {
    const inClone = ['--global=false', '--location=project', '--prefix', clone];
    node([env['npm_execpath'] ?? '', 'ci', '--ignore-scripts', ...inClone]);
  }
  node(['grader/cli/raft-lab.mjs', 'dist']);
  repairGlobalFolder();
}

/** @param {readonly string[]} args */
function node(args) {
  execFileSync(process.execPath, args, { stdio: 'inherit' });
}

/**
 * Undoes a bug of `npm install -g <git URL>`. npm starts a second npm to install the packages of its temporary clone,
 * and passes `-g` on to it. The second npm replaces the half-installed folder of the kit with a link to that clone,
 * which is deleted at the end.
 */
function repairGlobalFolder() {
  const modules = process.platform === 'win32' ? 'node_modules' : 'lib/node_modules';
  const folder = join(env['npm_config_global_prefix'] ?? '', modules, 'raft-lab-kit');
  const isLink = lstatSync(folder, { throwIfNoEntry: false })?.isSymbolicLink() === true;
  if (!isLink || !/git-clone\w+$/.test(clone) || realpathSync(folder) !== clone) return;
  unlinkSync(folder);
  mkdirSync(folder);
  // The replaced folder already had the kit's only dependency.
  for (const name of ['node_modules/esbuild', 'node_modules/@esbuild']) {
    cpSync(name, join(folder, name), { recursive: true });
  }
}
