/** Runs `raft-lab` on a machine that lacks something. Each such machine is the beginning of a command line. */
import { cpSync, statSync } from 'node:fs';
import { join } from 'node:path';
import { execa } from 'execa';
import { temporaryFolder } from '../../sandbox/process/cleanup.ts';
import { ROOT } from '../../sandbox/root.ts';
import type { Printed } from '../../testing/run.test-helper.ts';
import { buildTestRaft, checkGoCache } from '../go/build.ts';
import { findGo } from '../go/toolchain.ts';
import { IN_GO } from './test-rafts.ts';

export const ONE_RUN = ['--scenario', '2A.1', '--seeds', '1'];

export async function raftLabOn(
  machine: readonly string[],
  ...args: readonly string[]
): Promise<Printed> {
  const command = [...machine, process.execPath, join(ROOT, 'grader/cli/raft-lab.mjs'), ...args];
  const { exitCode = -1, all } = await execa('env', command, { all: true, reject: false });
  return { code: exitCode, text: all };
}

export const addressSpace = (gigabytes: number): string[] => [
  'prlimit',
  '--core=0',
  `--as=${gigabytes * 2 ** 30}`,
];
export const openFiles = (count: number): string[] => ['prlimit', `--nofile=${count}`];
export const stackSize = (kilobytes: number): string[] => [
  'prlimit',
  '--core=0',
  `--stack=${kilobytes * 1_024}`,
];
export const fileSize = (kilobytes: number): string[] => [
  'prlimit',
  `--fsize=${kilobytes * 1_024}`,
];

/** The limit counts all threads of a user, and does not apply to root. So the command gets a user of its own. */
export function processes(count: number): string[] {
  const keepsFiles = [
    '--securebits=+no_setuid_fixup',
    '--inh-caps=+dac_override',
    '--ambient-caps=+dac_override',
  ];
  const user =
    process.getuid?.() === 0
      ? ['setpriv', `--reuid=${60_000 + count}`, ...keepsFiles]
      : ['unshare', '--map-current-user'];
  return [...user, 'prlimit', '--core=0', `--nproc=${count}`];
}

export function temporarySpace(kilobytes: number): string[] {
  const folder = temporaryFolder();
  const disk = ['--size', `${kilobytes * 1_024}`, '--tmpfs', folder];
  return [`TMPDIR=${folder}`, 'bwrap', '--die-with-parent', '--dev-bind', '/', '/', ...disk];
}

/** Copies the index of Go's cache and the standard packages, which take long to compile. Returns their paths by name. */
export async function copyOfGoCache(): Promise<{
  readonly cache: string;
  readonly packages: ReadonlyMap<string, string>;
}> {
  const [original, cache] = [findGo().cache, temporaryFolder()];
  await buildTestRaft(undefined);
  const cached = await checkGoCache(new Map([['raft.go', IN_GO]]), undefined);
  const paths = new Set(cached.values());
  const filter = (path: string): boolean =>
    !path.endsWith('-d') || paths.has(path) || statSync(path).size < 4_096;
  cpSync(original, cache, { recursive: true, filter });
  const copies = [...cached].map(([name, path]) => [name, path.replace(original, cache)] as const);
  return { cache, packages: new Map(copies) };
}
