/** Names a process in a file, so that another one can later tell whether it still runs. */
import { readFileSync, readlinkSync } from 'node:fs';
import { hostname } from 'node:os';
import { orNull } from './or-null.ts';

export interface ProcessIdentity {
  readonly host: string;
  /** Identifies the system within which `pid` is unique. Each container and each restart of a host is another one. */
  readonly system: string;
  readonly pid: number;
  /** The start time of the process, see `startOf`. */
  readonly start: string | null;
}

export function thisProcess(): ProcessIdentity {
  const { pid } = process;
  return { host: hostname(), system: thisSystem(), pid, start: startOf(pid) };
}

/** True if a process still runs. Returns `null` if this system cannot tell. */
export function isRunning({ system, pid, start }: Partial<ProcessIdentity>): boolean | null {
  if (system !== thisSystem() || typeof pid !== 'number') return null;
  const actualStart = startOf(pid);
  if (actualStart !== null) return actualStart === start;
  try {
    // The signal 0 only asks whether the id is in use. If it is, it may belong to another process by now.
    process.kill(pid, 0);
  } catch (error) {
    if (error instanceof Error && 'code' in error && error.code === 'ESRCH') return false;
  }
  return null;
}

function thisSystem(): string {
  const namespace = orNull(() => readlinkSync('/proc/self/ns/pid'));
  return [hostname(), readOrNull('/proc/sys/kernel/random/boot_id')?.trim(), namespace].join(' ');
}

/** The start time of a process on Linux, which tells it from a later one with the same id; otherwise `null`. */
function startOf(pid: number): string | null {
  const fields = readOrNull(`/proc/${pid}/stat`)?.split(') ').at(-1)?.split(' ');
  // After the program's name, field 0 is the state, and field 19 the start time. A zombie (`Z`) has ended.
  return fields?.[0] === 'Z' ? 'ended' : (fields?.[19] ?? null);
}

function readOrNull(file: string): string | null {
  return orNull(() => readFileSync(file, 'utf8'));
}
