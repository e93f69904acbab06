/** The costs of another process: its time, its processor time and its memory. */
import { existsSync, readFileSync } from 'node:fs';
import { execa } from 'execa';

/** The costs of a whole process. */
export interface Cost {
  /** Elapsed seconds. */
  readonly seconds: number;
  /** Processor time of all threads in seconds, in steps of 10 ms. */
  readonly processor: number;
  /** The peak memory in MB. */
  readonly memory: number;
  /** The text that it printed. */
  readonly output: string;
}

/** The sampling interval. Costs after the last sample are not counted. */
const LOOK_MS = 5;
const TICKS_A_SECOND = 100;
const KB_A_MB = 1_024;

/** True if the system shows the costs of a running process. Only Linux does. */
export const canMeasure = existsSync('/proc/self/stat');

/** Runs a program and measures its costs. */
export async function costOf(command: string, args: readonly string[], cwd: string): Promise<Cost> {
  const began = performance.now();
  const running = execa(command, args, { cwd, reject: false, all: true });
  let seen = { processor: 0, memory: 0 };
  const looking = setInterval(() => {
    seen = look(running.pid) ?? seen;
  }, LOOK_MS);
  const { all: output } = await running;
  clearInterval(looking);
  return { seconds: (performance.now() - began) / 1_000, ...seen, output };
}

/** The costs so far; `null` if the process has ended. */
function look(pid: number | undefined): Pick<Cost, 'processor' | 'memory'> | null {
  try {
    const stat = readFileSync(`/proc/${pid}/stat`, 'utf8');
    const [user, system] = stat.slice(stat.lastIndexOf(')')).split(' ').slice(12, 14).map(Number);
    const status = readFileSync(`/proc/${pid}/status`, 'utf8');
    const peak = /^VmHWM:\s+(\d+) kB$/m.exec(status)?.[1];
    if (user === undefined || system === undefined || peak === undefined) return null;
    return { processor: (user + system) / TICKS_A_SECOND, memory: Number(peak) / KB_A_MB };
  } catch {
    return null;
  }
}
