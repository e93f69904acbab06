/**
 * Measures the memory and the processor time of a process and all its children.
 *
 * Linux has these figures in files. On other systems, they come from a table that is refreshed every second.
 */

import { readdirSync, readFileSync } from 'node:fs';
import { sum } from '../../base/sum.ts';
import { ProcessTable, TABLE_COMMANDS, type Usage } from './process-table.ts';

/** Linux counts processor time in hundredths of a second. */
const TICK_MS = 10;

let table: ProcessTable | null = null;

/**
 * Returns `null` if the process has ended, or if nothing is known about it yet.
 *
 * @param hasWorkers - True if worker threads may start children, too. Linux lists the children of each thread apart.
 */
export function usageOf(pid: number, hasWorkers = false): Usage | null {
  if (process.platform === 'linux') return usageInFiles(pid, hasWorkers);
  const { unix, windows } = TABLE_COMMANDS;
  table ??= ProcessTable.ofSystem(process.platform === 'win32' ? windows : unix);
  return table.usageOf(pid);
}

function usageInFiles(pid: number, hasWorkers: boolean): Usage | null {
  try {
    // The name of the program comes first, in parentheses. It can contain anything.
    // This drops all up to its end, so `fields[0]` is the third field in `man proc_pid_stat`.
    const fields = read(pid, 'stat')
      .replace(/^.*\) /s, '')
      .split(' ');
    // User and system time, of the process and of the children that have ended.
    const ticks = fields.slice(11, 15).map(Number);
    // The memory in use is in two lines, such as `VmRSS: 5120 kB` and `VmSwap: 0 kB`.
    const kilobytes = [...read(pid, 'status').matchAll(/^Vm(?:RSS|Swap):\s*(\d+)/gm)];
    const own: Usage = {
      memoryMb: sum(kilobytes.map(([, size]) => Number(size))) / 1_024,
      processorMs: sum(ticks) * TICK_MS,
    };
    const threads = hasWorkers ? readdirSync(`/proc/${pid}/task`) : [pid];
    const children = threads
      .flatMap((thread) => read(pid, `task/${thread}/children`).split(' ').filter(Boolean))
      .map((child) => usageInFiles(Number(child), hasWorkers));
    const all = [own, ...children.filter((usage) => usage !== null)];
    return {
      memoryMb: sum(all.map(({ memoryMb }) => memoryMb)),
      processorMs: sum(all.map(({ processorMs }) => processorMs)),
    };
  } catch {
    return null;
  }
}

function read(pid: number, name: string): string {
  return readFileSync(`/proc/${pid}/${name}`, 'latin1');
}
