/**
 * The number of jobs that this machine can run at the same time.
 *
 * A container sees all cores of its host. Linux keeps its real limits in control groups, version 1 or 2.
 */
import { readFileSync } from 'node:fs';
import { availableParallelism } from 'node:os';
import { posix } from 'node:path';

/** The memory that the command itself and each job need for a correct Raft, in megabytes. */
const MEMORY_MB = { command: 256, job: 320 } as const;

const GROUPS = '/sys/fs/cgroup';

/** Returns the text of a file; an empty text if there is none. */
type ReadSetting = (path: string) => string;

/** Returns one job per core, but no more than the CPU quota and the memory limit allow, and at least one. */
export function defaultJobs(
  cores = availableParallelism(),
  read: ReadSetting = readOrEmpty,
): number {
  const limits = groupFolders(read).flatMap((folder) => {
    const setting = (name: string): string => read(`${folder}/${name}`);
    // Each setting has one name in version 2, and another in version 1. The quota divided by the period is in cores.
    const cpu =
      setting('cpu.max') || `${setting('cpu.cfs_quota_us')} ${setting('cpu.cfs_period_us')}`;
    const [quota = 0, period = 0] = cpu.trim().split(/\s+/).map(Number);
    const bytes = Number(setting('memory.max') || setting('memory.limit_in_bytes'));
    // A group without a limit has "max", -1, a huge number, or no file.
    return [
      ...(quota > 0 && period > 0 ? [quota / period] : []),
      ...(bytes > 0 ? [(bytes / 2 ** 20 - MEMORY_MB.command) / MEMORY_MB.job] : []),
    ];
  });
  return Math.max(1, Math.floor(Math.min(cores, ...limits)));
}

/**
 * The folders of the groups of this process, and all folders above them, because their limits apply too. In a
 * container, often only the top folder exists.
 */
function groupFolders(read: ReadSetting): readonly string[] {
  // Each line has a number, the controllers and a path, such as `4:cpu,cpuacct:/docker/abc` or `0::/user.slice`.
  const groups = [...read('/proc/self/cgroup').matchAll(/^\d+:([^:]*):(.*)$/gm)];
  return groups.flatMap(([, controllers = '', path = '']) => {
    // Version 2 names no controller, and has one tree for all of them.
    const trees = controllers.split(',').filter((name) => ['', 'cpu', 'memory'].includes(name));
    const parts = path.split('/');
    return trees.flatMap((tree) =>
      parts.map((_, at) => posix.join(GROUPS, tree, ...parts.slice(0, at + 1))),
    );
  });
}

function readOrEmpty(path: string): string {
  try {
    return readFileSync(path, 'utf8');
  } catch {
    return '';
  }
}
